package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.protocol.queue.StatusName.INCLUDED;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import network.superblock.api.ApiJson;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtQuote;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Sign;
import tools.jackson.databind.node.ObjectNode;

/** Deploys a new CrosschainToken on rollups A and B, and signs for its users as a wallet does. */
public final class TokenPair {

  static final long SUPPLY = 1_000;

  /** Each order pays this to the relayer. */
  public static final long FEE = 5;

  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  static final Address ORDERS = OrdersContract.address(MAILBOX);
  private static final long GAS = 4_000_000;
  private static final long DEADLINE = Integer.MAX_VALUE;

  private final TestDevnet network;
  private final DevKey owner;
  private final Map<ChainId, NodeClient> clients = new HashMap<>();
  private final Map<ChainId, Address> addresses = new HashMap<>();

  /** The owner gets the supply on A. */
  public TokenPair(TestDevnet network, DevKey owner, long mintLimit) {
    this.network = network;
    this.owner = owner;
    for (var chain : List.of(A, B)) {
      var url = network.console().rpcUrl(chain);
      clients.put(chain, new NodeClient(url));
      addresses.put(chain, deploy(chain, creation(chain.equals(A) ? SUPPLY : 0)));
    }
    send(A, TokenContract.setPeer(B, on(B), BigInteger.ZERO, BigInteger.valueOf(SUPPLY)));
    limitMinting(mintLimit);
  }

  Address deploy(ChainId chain, Bytes creation) {
    var receipt = owner.transact(client(chain), Optional.empty(), creation, GAS);
    return receipt.created().orElseThrow();
  }

  /** Deploys a contract with this runtime code. */
  Address deployCode(ChainId chain, String code) {
    return deploy(chain, Bytes.fromHex("60%02x8060095f395ff3".formatted(code.length() / 2) + code));
  }

  Address on(ChainId chain) {
    return requireNonNull(addresses.get(chain));
  }

  public long balance(ChainId chain, Address account) {
    return client(chain).read(on(chain), TokenContract.balanceOf(account)).longValueExact();
  }

  /** Returns the owner's one call on A that sends tokens to B. The network finds the leg on B. */
  UnsignedXt transfer(Address receiver, long amount) {
    return UnsignedXt.of(
        A, UnsignedXt.UnsignedCall.of(owner.address(), on(A), transferTo(B, receiver, amount)));
  }

  /** Gives tokens and ether to a new user, both only on A. */
  public DevKey newWallet(long amount) {
    var user = newUser(amount);
    var ether = Wei.of(100_000_000_000_000_000L);
    var _ =
        client(A)
            .transact(
                owner.signingKey(),
                client(A).nextNonce(owner.address()),
                Optional.of(user.address()),
                ether,
                Bytes.EMPTY);
    return user;
  }

  /** Signs an ordinary transaction, which moves tokens to the same user on B. */
  public SignedTransaction sponsoredTransfer(
      DevKey user, long nonce, long amount, long feeCap, long tip) {
    var body =
        Transaction.call(
            nonce,
            600_000,
            Wei.of(feeCap),
            Wei.of(tip),
            on(A),
            transferTo(B, user.address(), amount));
    return SignedTransaction.sign(body, user.signingKey(), A);
  }

  static Bytes transferTo(ChainId chain, Address receiver, long amount) {
    return TokenContract.crosschainTransfer(chain, receiver, BigInteger.valueOf(amount));
  }

  /** Lets A mint this much on B, beyond what B has sent to it. */
  public void limitMinting(long limit) {
    send(B, TokenContract.setPeer(A, on(A), BigInteger.valueOf(limit), BigInteger.valueOf(SUPPLY)));
  }

  /** Gives tokens on A to a new user, who has no ether. */
  public DevKey newUser(long amount) {
    var user = DevKey.named("user without ether " + UUID.randomUUID());
    send(A, TokenContract.transfer(user.address(), BigInteger.valueOf(amount)));
    return user;
  }

  /**
   * Signs an order that moves tokens to the same user on B. It pays the fee on top, and has the
   * user's first ERC-2612 approval.
   */
  public SignedOrder order(DevKey user, long nonce, long amount, long atLeastOnB) {
    return order(user, nonce, amount, on(B), atLeastOnB);
  }

  /** Takes the minimum in another token on B. */
  SignedOrder order(DevKey user, long nonce, long amount, Address received, long atLeastOnB) {
    var transfer = new SmartAccounts.Call(on(A), transferTo(B, user.address(), amount));
    return order(user, nonce, amount, transfer, received, atLeastOnB);
  }

  /** Signs a user's first order, which spends one token on this call and has no minimum. */
  SignedOrder order(DevKey user, Address app, Bytes data) {
    return order(user, 0, 1, new SmartAccounts.Call(app, data), on(B), 0);
  }

  private SignedOrder order(
      DevKey user,
      long nonce,
      long amount,
      SmartAccounts.Call call,
      Address received,
      long atLeastOnB) {
    var deadline = BigInteger.valueOf(DEADLINE);
    var permitted = new Permit2.TokenPermissions(on(A), BigInteger.valueOf(amount + FEE));
    var permit = new Permit2.Permit(permitted, BigInteger.valueOf(nonce), deadline);
    var order =
        new OrdersContract.Order(
            call.to().orElseThrow(),
            call.input(),
            user.address(),
            B,
            received,
            BigInteger.valueOf(atLeastOnB),
            Accounts.owner().address(),
            BigInteger.valueOf(FEE));
    ObjectNode witness = ApiJson.MAPPER.valueToTree(order);
    ObjectNode message = ApiJson.MAPPER.valueToTree(permit);
    message.put("spender", ORDERS.toString());
    var typedData =
        """
        {"primaryType": "PermitWitnessTransferFrom",
         "types": {"EIP712Domain": %s, "PermitWitnessTransferFrom": %s, "TokenPermissions": %s, "Order": %s},
         "domain": {"name": "Permit2", "chainId": %s, "verifyingContract": "%s"}, "message": %s}
        """
            .formatted(
                fields("string name,uint256 chainId,address verifyingContract"),
                fields(
                    "TokenPermissions permitted,address spender,uint256 nonce,uint256 deadline,"
                        + "Order witness"),
                fields("address token,uint256 amount"),
                fields(
                    "address user,address app,bytes data,address receiver,uint256 receiveChainId,"
                        + "address receiveToken,uint256 receiveAtLeast,address relayer,uint256 fee,bool feeFromProceeds"),
                A,
                Permit2.ADDRESS,
                message.set("witness", witness.put("user", user.address().toString())));
    var approval =
        new SignedOrder.Approval(BigInteger.valueOf(SUPPLY), deadline, approval(user), null);
    return new SignedOrder(
        A, user.address(), permit, order, sign(user, typedData), approval, ORDERS);
  }

  /** Has the relayer quote a user's {@link #order}, for later orders of any user and amount. */
  XtQuote quoteOrder(DevKey user) {
    var transfer = transferTo(B, user.address(), 1);
    var order =
        new UnsignedOrder(A, user.address(), on(A), BigInteger.ONE, on(A), transfer, ORDERS);
    return requireNonNull(network.console().relayer().quote(order).quote());
  }

  /** Signs an {@link #order} that carries a quote, for a user who has allowed Permit2 already. */
  SignedOrder laterOrder(DevKey user, long nonce, long amount, long atLeastOnB, XtQuote quote) {
    var it = order(user, nonce, amount, atLeastOnB);
    return new SignedOrder(
        A, it.user(), it.permit(), it.order(), it.signature(), null, quote, ORDERS);
  }

  /** Posts an order to the relayer, and waits until both rollups have mined its xT. */
  public XtId relay(SignedOrder order) {
    var xt = network.console().relay(order);
    network.waitFor(xt, INCLUDED);
    return xt;
  }

  private Bytes approval(DevKey user) {
    var permit =
        """
        {"primaryType": "Permit",
         "types": {"EIP712Domain": %s, "Permit": %s},
         "domain": {"name": "Token", "version": "1", "chainId": %s, "verifyingContract": "%s"},
         "message": {"owner": "%s", "spender": "%s", "value": %d, "nonce": 0, "deadline": %d}}
        """
            .formatted(
                fields("string name,string version,uint256 chainId,address verifyingContract"),
                fields(
                    "address owner,address spender,uint256 value,uint256 nonce,uint256 deadline"),
                A,
                on(A),
                user.address(),
                Permit2.ADDRESS,
                SUPPLY,
                DEADLINE);
    return sign(user, permit);
  }

  private Bytes creation(long supply) {
    return TokenContract.creation(
        "Token", "T", MAILBOX, owner.address(), BigInteger.valueOf(supply));
  }

  private NodeClient client(ChainId chain) {
    return requireNonNull(clients.get(chain));
  }

  private void send(ChainId chain, Bytes input) {
    var _ = owner.transact(client(chain), Optional.of(on(chain)), input, 200_000);
  }

  private static Bytes sign(DevKey user, String typedData) {
    try {
      var key = Credentials.create(user.privateKey()).getEcKeyPair();
      var parts = Sign.signTypedData(typedData, key);
      return Bytes.of(parts.getR()).concat(Bytes.of(parts.getS())).concat(Bytes.of(parts.getV()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String fields(String declarations) {
    return "["
        + declarations.replaceAll("(\\w+) (\\w+)", "{\"type\": \"$1\", \"name\": \"$2\"}")
        + "]";
  }
}
