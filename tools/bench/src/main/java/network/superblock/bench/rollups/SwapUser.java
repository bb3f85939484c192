package network.superblock.bench.rollups;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.math.BigInteger;
import java.util.List;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.LegReport;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;

/**
 * Signs one user's swaps, and keeps the balances that the user expects. It hashes the EIP-712
 * messages itself, so that it takes little processor time from the network.
 */
final class SwapUser {

  /** Each swap sells so little gold that the price stays near two silver. */
  static final long AMOUNT = 1_000_000_000_000L;

  static final long MINIMUM = AMOUNT * 19 / 10;
  static final long FUNDS = 10_000 * AMOUNT;
  static final Address ORDERS = OrdersContract.address(ChainSetup.ON_ROLLUPS.mailbox());

  private static final long DEADLINE = Integer.MAX_VALUE;
  private static final String PERMISSIONS = "TokenPermissions(address token,uint256 amount)";
  private static final String ORDER =
      "Order(address user,address app,bytes data,uint256 receiveChainId,address receiveToken,"
          + "uint256 receiveAtLeast,address relayer,uint256 fee)";
  private static final String TRANSFER =
      "PermitWitnessTransferFrom(TokenPermissions permitted,address spender,uint256 nonce,"
          + "uint256 deadline,Order witness)";

  private final SigningKey key;
  private final SwapApp app;
  private final Address relayer;
  private long nonce;
  private long sold;
  private long bought;

  SwapUser(SigningKey key, SwapApp app, Address relayer) {
    this.key = key;
    this.app = app;
    this.relayer = relayer;
  }

  Address address() {
    return key.address();
  }

  long sold() {
    return sold;
  }

  long bought() {
    return bought;
  }

  /** Returns the call of the gold token that allows Permit2. Anybody may send it. */
  Bytes approval() {
    var domain =
        struct(
            "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)",
            hash(SwapApp.GOLD),
            hash("1"),
            AbiWord.of(app.from()),
            AbiWord.of(app.gold()));
    var permit =
        struct(
            "Permit(address owner,address spender,uint256 value,uint256 nonce,uint256 deadline)",
            AbiWord.of(address()),
            AbiWord.of(Permit2.ADDRESS),
            AbiWord.of(FUNDS),
            AbiWord.of(0),
            AbiWord.of(DEADLINE));
    return Permit2.approval(
        address(), BigInteger.valueOf(FUNDS), BigInteger.valueOf(DEADLINE), sign(domain, permit));
  }

  /** Signs a swap with a new nonce. */
  SignedOrder nextOrder() {
    nonce++;
    var data = Fixtures.swap(AMOUNT, MINIMUM, address());
    var permitted = new Permit2.TokenPermissions(app.gold(), BigInteger.valueOf(AMOUNT));
    var permit =
        new Permit2.Permit(permitted, BigInteger.valueOf(nonce), BigInteger.valueOf(DEADLINE));
    var order =
        new OrdersContract.Order(
            app.swap(),
            data,
            app.to(),
            app.silver(),
            BigInteger.valueOf(MINIMUM),
            relayer,
            BigInteger.ZERO);
    var signature = sign(permit2Domain(app.from()), transfer(data));
    return new SignedOrder(app.from(), address(), permit, order, signature, null);
  }

  /**
   * Books the last order from the results of its xT.
   *
   * @throws IllegalStateException if their logs do not show that order
   */
  void book(List<LegReport> results) {
    for (var transaction : results.stream().flatMap(leg -> leg.transactions().stream()).toList()) {
      for (var log : transaction.logs()) {
        if (showsLastOrder(log)) {
          // The swap's return value follows the offset and the length of the event's `result`.
          var amountOut = log.data().slice(2 * AbiWord.SIZE, 3 * AbiWord.SIZE);
          bought += new BigInteger(1, amountOut.toArray()).longValueExact();
          sold += AMOUNT;
          return;
        }
      }
    }
    throw new IllegalStateException("the results do not show the order: " + results);
  }

  /** {@code OrderExecuted} is the only event of Orders. */
  private boolean showsLastOrder(LegReport.LogReport log) {
    return log.address().equals(ORDERS)
        && log.topics().get(1).equals(AbiWord.of(address()))
        && log.topics().get(2).equals(AbiWord.of(nonce));
  }

  private Hash32 transfer(Bytes data) {
    return struct(
        TRANSFER + ORDER + PERMISSIONS,
        struct(PERMISSIONS, AbiWord.of(app.gold()), AbiWord.of(AMOUNT)),
        AbiWord.of(ORDERS),
        AbiWord.of(nonce),
        AbiWord.of(DEADLINE),
        struct(
            ORDER,
            AbiWord.of(address()),
            AbiWord.of(app.swap()),
            Keccak256.hash(data),
            AbiWord.of(app.to()),
            AbiWord.of(app.silver()),
            AbiWord.of(MINIMUM),
            AbiWord.of(relayer),
            AbiWord.of(0)));
  }

  private static Hash32 permit2Domain(ChainId chain) {
    return struct(
        "EIP712Domain(string name,uint256 chainId,address verifyingContract)",
        hash("Permit2"),
        AbiWord.of(chain),
        AbiWord.of(Permit2.ADDRESS));
  }

  /** Returns r, s and v, as a wallet does. The key gives v as the highest bit of s. */
  private Bytes sign(Hash32 domain, Hash32 message) {
    var content = Fixtures.withWords(Bytes.fromHex("0x1901"), domain, message);
    var rs = key.signHashOf(content).bytes().toArray();
    var v = (byte) (rs[AbiWord.SIZE] < 0 ? 28 : 27);
    rs[AbiWord.SIZE] &= 0x7f;
    return Bytes.of(rs).concat(Bytes.of(v));
  }

  private static Hash32 struct(String type, Hash32... fields) {
    return Keccak256.hash(Fixtures.withWords(hash(type).bytes(), fields));
  }

  private static Hash32 hash(String text) {
    return Keccak256.hash(Bytes.of(text.getBytes(US_ASCII)));
  }
}
