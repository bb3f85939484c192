package network.superblock.acceptance;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.contracts.ContractCall;
import network.superblock.contracts.Multicall3;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.DynamicStruct;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.generated.Bytes32;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Sign;
import tools.jackson.databind.json.JsonMapper;

/** Sets up the contracts through which users make their calls, as their makers compiled them. */
@SuppressWarnings({"rawtypes", "unchecked"}) // The signatures of web3j have raw types.
public final class SmartAccounts {

  private static final Path PACKAGES = Path.of("src/test/wallets/node_modules");
  private static final String SAFE = "@safe-global/safe-contracts/build/artifacts/contracts/";
  private static final String ERC_4337 = "@account-abstraction/contracts/artifacts/";
  private static final String OPERATION =
      "(address,uint256,bytes,bytes,bytes32,uint256,bytes32,bytes,bytes)";

  /** An operation has 300,000 gas for its validation, and 400,000 for its call. */
  private static final Hash32 OPERATION_GAS =
      Hash32.fromHex("%032x%032x".formatted(300_000, 400_000));

  private static final long CREATION_GAS = 6_000_000;

  record Call(Optional<Address> to, Bytes input) {
    Call(Address to, Bytes input) {
      this(Optional.of(to), input);
    }
  }

  /** A user's account on one rollup. */
  interface Account {
    /** Returns the call that lets the account call {@code to}, after so many earlier calls. */
    Call calling(Address to, Bytes input, long earlier);
  }

  private SmartAccounts() {}

  /** Multicall3 replaces the revert data of a call with a text of its own. */
  static Account multicall() {
    return (to, input, _) ->
        new Call(
            Multicall3.ADDRESS,
            call("aggregate3((address,bool,bytes)[])", List.of(struct(to, 0L, input))));
  }

  /**
   * Creates a Safe 1.4.1 with one owner.
   *
   * @param safeTxGas with zero the Safe reverts with {@code GS013} if its call fails. Otherwise it
   *     catches the failure, and succeeds
   */
  static Account safe(NodeClient rollup, DevKey owner, long safeTxGas) {
    var safe = createSafe(rollup, owner);
    var none = Address.ZERO;

    // A signature with v = 1 says that the owner sends the transaction.
    var approval = encode(owner.address(), 0L).concat(Bytes.fromHex("01"));
    var execute =
        "execTransaction(address,uint256,bytes,uint8,"
            + "uint256,uint256,uint256,address,address,bytes)";
    return (to, input, _) ->
        new Call(safe, call(execute, to, 0L, input, 0L, safeTxGas, 0L, 0L, none, none, approval));
  }

  /** Deploys a Safe 1.4.1 with one owner, and returns its address. */
  public static Address createSafe(NodeClient rollup, DevKey owner) {
    var singleton = create(rollup, owner, SAFE + "Safe.sol/Safe");
    var safe = create(rollup, owner, SAFE + "proxies/SafeProxy.sol/SafeProxy", singleton);
    var none = Address.ZERO;
    var setup = "setup(address[],uint256,address,bytes,address,address,uint256,address)";
    var settings =
        call(setup, List.of(owner.address()), 1L, none, Bytes.EMPTY, none, none, 0L, none);
    owner.transact(rollup, Optional.of(safe), settings, CREATION_GAS);
    return safe;
  }

  /** Creates an EntryPoint 0.8 and a SimpleAccount. The EntryPoint catches each failed call. */
  static Account entryPoint(NodeClient rollup, DevKey owner) {
    var entryPoint = create(rollup, owner, ERC_4337 + "EntryPoint");
    var factory = create(rollup, owner, ERC_4337 + "SimpleAccountFactory", entryPoint);
    var creation = call("createAccount(address,uint256)", owner.address(), 0L);
    var lookUp = call("getAddress(address,uint256)", owner.address(), 0L);
    var account = rollup.read(factory, new ContractCall<>(lookUp, Hash32::new));
    // Only the EntryPoint may call the factory, so a first operation deploys the account.
    var deployment = factory.bytes().concat(creation);
    var first =
        handling(
            rollup, entryPoint, owner, it -> operation(account, 0, deployment, Bytes.EMPTY, it));
    owner.transact(rollup, first.to(), first.input(), CREATION_GAS);

    return (to, input, earlier) -> {
      var execution = call("execute(address,uint256,bytes)", to, 0L, input);
      return handling(
          rollup,
          entryPoint,
          owner,
          it -> operation(account, earlier + 1, Bytes.EMPTY, execution, it));
    };
  }

  /** Returns the call that runs an operation, which {@code withSignature} builds. */
  private static Call handling(
      NodeClient rollup, Address entryPoint, DevKey owner, Function<Bytes, Type> withSignature) {
    var hashing = call("getUserOpHash(" + OPERATION + ")", withSignature.apply(Bytes.EMPTY));
    var hash = rollup.read(entryPoint, new ContractCall<>(hashing, Hash32::new));
    var signed = List.of(withSignature.apply(sign(owner, hash)));
    return new Call(
        entryPoint, call("handleOps(" + OPERATION + "[],address)", signed, owner.address()));
  }

  /** The operation offers no fee, because its owner sends it. */
  private static Type operation(
      Hash32 account, long nonce, Bytes deployment, Bytes execution, Bytes signature) {
    return struct(
        account, nonce, deployment, execution, OPERATION_GAS, 0L, 0L, Bytes.EMPTY, signature);
  }

  private static Bytes sign(DevKey key, Hash32 hash) {
    var keys = Credentials.create(key.privateKey()).getEcKeyPair();
    var parts = Sign.signMessage(hash.toArray(), keys, false);
    return Bytes.of(parts.getR()).concat(Bytes.of(parts.getS())).concat(Bytes.of(parts.getV()));
  }

  private static Address create(NodeClient rollup, DevKey by, String contract, Object... values) {
    var artifact = JsonMapper.shared().readTree(PACKAGES.resolve(contract + ".json"));
    var creation = Bytes.fromHex(artifact.required("bytecode").asString()).concat(encode(values));
    return by.transact(rollup, Optional.empty(), creation, CREATION_GAS).created().orElseThrow();
  }

  static Bytes call(String signature, Object... values) {
    var hash = Keccak256.hash(Bytes.of(signature.getBytes(US_ASCII)));
    return hash.bytes().slice(0, 4).concat(encode(values));
  }

  private static Bytes encode(Object... values) {
    return Bytes.fromHex(FunctionEncoder.encodeConstructor(typed(values)));
  }

  private static Type struct(Object... values) {
    return new DynamicStruct(typed(values));
  }

  private static List<Type> typed(Object... values) {
    return Stream.of(values).map(SmartAccounts::typeOf).toList();
  }

  private static Type typeOf(Object value) {
    return switch (value) {
      case Hash32 word -> new Bytes32(word.toArray());
      case Address address -> typeOf(AbiWord.of(address));
      case Long number -> typeOf(AbiWord.of(number));
      case Bytes bytes -> new DynamicBytes(bytes.toArray());
      case List<?> list -> new DynamicArray(Type.class, typed(list.toArray()));
      default -> (Type) value;
    };
  }
}
