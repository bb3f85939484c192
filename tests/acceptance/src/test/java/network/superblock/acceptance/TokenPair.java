package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.SharedContract;
import network.superblock.devnet.chain.ChainClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.DynamicStruct;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.StaticStruct;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.abi.datatypes.generated.Bytes32;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.abi.datatypes.generated.Uint8;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Sign;
import tools.jackson.databind.json.JsonMapper;

/** Deploys a new CrosschainToken on rollups A and B, and signs for its users as a wallet does. */
@SuppressWarnings("rawtypes") // web3j's signatures have raw types.
final class TokenPair {

  static final long SUPPLY = 1_000;

  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final long GAS = 4_000_000;
  private static final long DEADLINE = Integer.MAX_VALUE;

  private final DevKey owner;
  private final Map<ChainId, ChainClient> clients = new HashMap<>();
  private final Map<ChainId, Address> addresses = new HashMap<>();

  /** The owner gets the supply on A. */
  TokenPair(TestDevnet network, DevKey owner, long mintLimit) {
    this.owner = owner;
    for (var chain : List.of(A, B)) {
      var url = network.devnet().endpoints().console().resolve("/rpc/" + chain);
      clients.put(chain, new ChainClient(url, chain.value()));
      var creation = creation(chain.equals(A) ? SUPPLY : 0);
      var receipt = client(chain).transact(owner, Optional.empty(), creation, GAS);
      addresses.put(chain, Address.fromHex(receipt.getContractAddress()));
    }
    send(A, call("setPeer", uint(B.value()), address(on(B)), uint(0)));
    send(B, call("setPeer", uint(A.value()), address(on(A)), uint(mintLimit)));
  }

  Address on(ChainId chain) {
    return requireNonNull(addresses.get(chain));
  }

  long balance(ChainId chain, Address account) {
    return client(chain).call(on(chain), BridgeContract.balanceOf(account)).longValueExact();
  }

  /** The receiver is an ERC-7930 address; the devnet's chain ids have three bytes. */
  static Bytes transferTo(ChainId chain, Address receiver, long amount) {
    var to = Bytes.fromHex("0001000003%06x14".formatted(chain.value()));
    return call("crosschainTransfer", bytes(to.concat(Bytes.of(receiver.toArray()))), uint(amount));
  }

  /** The user signs an ERC-2612 permit, and the owner pays the gas. */
  void giveAndAllowPermit2(DevKey user, long amount) {
    send(A, BridgeContract.transfer(user.address(), BigInteger.valueOf(amount)));
    var permit =
        """
        {"primaryType": "Permit",
         "types": {"EIP712Domain": %s, "Permit": %s},
         "domain": {"name": "Token", "version": "1", "chainId": %s, "verifyingContract": "%s"},
         "message": {"owner": "%s", "spender": "%s", "value": %d, "nonce": 0, "deadline": %d}}
        """
            .formatted(
                fields("string name,string version,uint256 chainId,address verifyingContract"),
                fields("address owner,address spender,uint256 value,uint256 nonce,uint256 deadline"),
                A, on(A), user.address(), Permit2.ADDRESS, amount, DEADLINE);
    var signature = sign(user, permit);
    send(
        A,
        call(
            "permit",
            address(user.address()),
            address(Permit2.ADDRESS),
            uint(amount),
            uint(DEADLINE),
            new Uint8(signature.getV()[0]),
            new Bytes32(signature.getR()),
            new Bytes32(signature.getS())));
  }

  /** Returns the input of {@code Orders.execute}. The token is the app, and the owner relays. */
  Bytes order(DevKey user, long amount, Bytes data, long atLeastOnB, long fee) {
    var typedData =
        """
        {"primaryType": "PermitWitnessTransferFrom",
         "types": {"EIP712Domain": %s, "PermitWitnessTransferFrom": %s, "TokenPermissions": %s, "Order": %s},
         "domain": {"name": "Permit2", "chainId": %s, "verifyingContract": "%s"},
         "message": {"permitted": {"token": "%s", "amount": %d}, "spender": "%s", "nonce": 0, "deadline": %d,
           "witness": {"app": "%s", "data": "%s", "receiveChainId": %s, "receiveToken": "%s",
             "receiveAtLeast": %d, "relayer": "%s", "fee": %d}}}
        """
            .formatted(
                fields("string name,uint256 chainId,address verifyingContract"),
                fields("TokenPermissions permitted,address spender,uint256 nonce,uint256 deadline,Order witness"),
                fields("address token,uint256 amount"),
                fields("address app,bytes data,uint256 receiveChainId,address receiveToken,"
                    + "uint256 receiveAtLeast,address relayer,uint256 fee"),
                A, Permit2.ADDRESS, on(A), amount, OrdersContract.address(MAILBOX), DEADLINE,
                on(A), data, B, on(B), atLeastOnB, owner.address(), fee);
    var signature = sign(user, typedData);
    var packed = Bytes.of(signature.getR()).concat(Bytes.of(signature.getS()));
    return call(
        "execute",
        address(user.address()),
        new StaticStruct(new StaticStruct(address(on(A)), uint(amount)), uint(0), uint(DEADLINE)),
        new DynamicStruct(
            address(on(A)), bytes(data), uint(B.value()), address(on(B)), uint(atLeastOnB),
            address(owner.address()), uint(fee)),
        bytes(packed.concat(Bytes.of(signature.getV()))));
  }

  private Bytes creation(long supply) {
    var artifact = SharedContract.class.getResourceAsStream("/contracts/CrosschainToken.json");
    var adapter = SharedContract.of(MAILBOX).get(1).address();
    List<Type> arguments =
        List.of(new Utf8String("Token"), new Utf8String("T"), address(adapter), address(owner.address()), uint(supply));
    return Bytes.fromHex(
        JsonMapper.shared().readTree(artifact).get("bytecode").asString()
            + FunctionEncoder.encodeConstructor(arguments));
  }

  private ChainClient client(ChainId chain) {
    return requireNonNull(clients.get(chain));
  }

  private void send(ChainId chain, Bytes input) {
    var _ = client(chain).transact(owner, Optional.of(on(chain)), input, 200_000);
  }

  private static Sign.SignatureData sign(DevKey user, String typedData) {
    try {
      return Sign.signTypedData(typedData, Credentials.create(user.privateKey()).getEcKeyPair());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String fields(String declarations) {
    return "[" + declarations.replaceAll("(\\w+) (\\w+)", "{\"type\": \"$1\", \"name\": \"$2\"}") + "]";
  }

  private static Bytes call(String name, Type... arguments) {
    return Bytes.fromHex(FunctionEncoder.encode(new Function(name, List.of(arguments), List.of())));
  }

  private static Type address(Address address) {
    return new org.web3j.abi.datatypes.Address(address.toString());
  }

  private static Type uint(long number) {
    return new Uint256(number);
  }

  private static Type bytes(Bytes data) {
    return new DynamicBytes(data.toArray());
  }
}
