package network.superblock.relayer;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.superblock.api.ApiLimits;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.XtQuote;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.OrdersContract.Order;
import network.superblock.contracts.Permit2.Permit;
import network.superblock.contracts.Permit2.TokenPermissions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.terms.Terms;
import network.superblock.relayer.orders.AuthorizedOrder;

/** The relayer of these settings takes this order. Each test changes one part. */
final class Samples {

  static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  static final ChainId A = new ChainId(901);
  static final ChainId B = new ChainId(902);
  static final Address MAILBOX = address(0xa1);
  static final Address ORDERS = OrdersContract.address(MAILBOX);
  static final Address USER = address(0xa2);
  static final Address APP = address(0xa3);
  static final Address TOKEN = address(0xab);
  static final Address RECIPIENT = address(0xacac);
  static final BigInteger FEE = BigInteger.valueOf(50);

  /** At this rate {@link #FEE} pays for a million gas at 50 wei. */
  static final BigInteger PER_ETHER = BigInteger.TEN.pow(12);

  static final Wei MAX_COST = Wei.of(1_000_000_000_000_000L);

  static final Bytes SIGNATURE = Bytes.of(new byte[65]);
  static final Permit PERMIT = permit(TOKEN, NOW.plusSeconds(900));
  static final Order ORDER = order(Bytes.fromHex("0x1234"), RECIPIENT, FEE);
  static final SignedOrder SIGNED = signed(A, PERMIT, ORDER);

  private Samples() {}

  static Address address(int number) {
    return Address.fromHex("0x%040x".formatted(number));
  }

  static String key(int number) {
    return "0x%064x".formatted(number);
  }

  static Permit permit(Address token, Instant deadline) {
    return new Permit(
        new TokenPermissions(token, BigInteger.valueOf(1000)),
        BigInteger.ONE,
        BigInteger.valueOf(deadline.getEpochSecond()));
  }

  static Order order(Bytes data, Address relayer, BigInteger fee) {
    return new Order(APP, data, USER, B, TOKEN, BigInteger.TEN, relayer, fee);
  }

  static SignedOrder signed(ChainId chain, Permit permit, Order order) {
    return new SignedOrder(chain, USER, permit, order, SIGNATURE, null, ORDERS);
  }

  static AuthorizedOrder authorized(SignedOrder signed) {
    return new AuthorizedOrder.Signed(signed, AppContracts.newest(MAILBOX));
  }

  /** Returns the quote of calls on A that reach B. */
  static XtQuote quoteOf(List<UnsignedCall> calls) {
    var gas = new XtQuote.QuotedGas(150_000, 100_000);
    var quoted =
        calls.stream().map(it -> XtQuote.QuotedCall.of(requireNonNull(it.to()), it.input(), gas));
    var onB = new XtQuote.AddedLeg(B, List.of(A), null, List.of(200), gas);
    return new XtQuote(A, quoted.toList(), List.of(), List.of(onB));
  }

  /** Serves A and B, and has a fee only on A. */
  static RelayerProperties settings(URI network, Map<Long, URI> sequencers, List<String> keys) {
    return new RelayerProperties(
        network,
        null,
        sequencers,
        "secret",
        MAILBOX,
        keys,
        List.of(A.value(), B.value()),
        RECIPIENT,
        List.of(new RelayerProperties.Fee(A.value(), TOKEN, PER_ETHER)),
        false,
        MAX_COST.amount());
  }

  static Terms terms(List<ChainId> chains, boolean otherTokensFree) {
    var rates = Map.of(new Terms.Token(A, TOKEN), PER_ETHER);
    return new Terms(
        chains,
        RECIPIENT,
        rates,
        otherTokensFree,
        MAX_COST,
        Wei.ZERO,
        ApiLimits.MIN_ORDER_LIFETIME);
  }
}
