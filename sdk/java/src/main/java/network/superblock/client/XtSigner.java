package network.superblock.client;

import static java.util.Objects.requireNonNullElse;

import java.math.BigInteger;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.PreparedXt.PreparedTransaction;
import network.superblock.api.xt.TransactionPosition;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.client.XtException.NotSigned;
import network.superblock.client.XtException.NotSigned.Objection;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.message.XtRequest;
import org.jspecify.annotations.Nullable;

/**
 * Signs the xT that a network has prepared, without trusting that network with its keys. It builds
 * each transaction from the caller's own call, takes only nonces, gas and fees from the response,
 * and computes the binding itself. It does no I/O, and many threads may share it.
 *
 * <p>By default it refuses a transaction that does not use the mailbox, because that could be
 * executed without the rest of the xT. It must trust the network's simulation to identify such
 * transactions, except for plain ether transfers, which it detects itself. See docs/apps/submit.md,
 * "Prepare".
 */
public final class XtSigner {

  /** The default limit on the total gas cost of one xT: 0.1 ether. */
  public static final Wei DEFAULT_MAX_FEE = Wei.of(100_000_000_000_000_000L);

  /**
   * The calldata limit of a call that the queue adds to a user's xT, which bounds the user's L1
   * fee. It is enough for 250 cross-rollup calls.
   */
  private static final int MAX_SERVE_BYTES = 8 << 10;

  /** The bound of the random wei that a unique xT's fee caps gain, as in the TypeScript SDK. */
  private static final int FEE_CAP_SPREAD = 1 << 20;

  private static final SecureRandom RANDOM = new SecureRandom();

  /** Contract addresses, equal on all rollups. Cached, since deriving them hashes bytecode. */
  private record Contracts(Address mailbox, Address router, List<Address> orders) {}

  private final Contracts contracts;
  private final List<Signer> keys;
  private final InstantSource clock;
  private final Wei maxFee;
  private final boolean mayRunAlone;

  /**
   * Creates a signer for one network.
   *
   * @param mailbox the network's mailbox address, from a source that you trust. With a wrong
   *     address, rollups would run the signed transactions as ordinary ones, without the rest of
   *     their xT
   * @param keys the keys of all the calls' senders, including the xT's {@code serveFrom} account
   * @param clock used to check that an xT's deadline is at most an hour away. Pass a rollup's
   *     {@code NodeClient::time} if this machine's clock may be wrong
   */
  public XtSigner(Address mailbox, List<? extends Signer> keys, InstantSource clock) {
    this(
        new Contracts(
            mailbox,
            CallRouterContract.address(mailbox),
            AppContracts.all(mailbox).stream().map(AppContracts::orders).toList()),
        List.copyOf(keys),
        clock,
        DEFAULT_MAX_FEE,
        false);
  }

  private XtSigner(
      Contracts contracts,
      List<Signer> keys,
      InstantSource clock,
      Wei maxFee,
      boolean mayRunAlone) {
    this.contracts = contracts;
    this.keys = keys;
    this.clock = clock;
    this.maxFee = maxFee;
    this.mayRunAlone = mayRunAlone;
  }

  /** Returns a copy of this signer with a new limit on an xT's total gas cost. */
  public XtSigner withMaxFee(Wei limit) {
    return new XtSigner(contracts, keys, clock, limit, mayRunAlone);
  }

  /**
   * Returns a signer that also signs transactions that do not use the mailbox. Nothing in such a
   * transaction fails if somebody gets it into a block without its xT, so do not pay with one.
   */
  public XtSigner allowingUnsafeAlone() {
    return new XtSigner(contracts, keys, clock, maxFee, true);
  }

  /**
   * Validates the network's response against the calls, and signs the whole xT as it was prepared.
   * Equal calls that were prepared at once yield one xT, so pay with {@link #signUnique}.
   *
   * @param prepared the response of {@link XtApi#prepare} to {@code calls}
   * @throws XtException.WouldFail if the calls would not commit
   * @throws XtException.NotSigned if the response fails a check
   * @throws IllegalArgumentException if this signer lacks the key of a sender
   */
  public XtRequest sign(UnsignedXt calls, PreparedXt prepared) {
    return signRaised(calls, prepared, () -> 0);
  }

  /**
   * Signs as {@link #sign} does, but raises each fee cap by less than 0.0011 gwei at random. Each
   * result is therefore another xT, and of two with the same nonce the queue refuses one.
   */
  public XtRequest signUnique(UnsignedXt calls, PreparedXt prepared) {
    return signRaised(calls, prepared, () -> RANDOM.nextInt(FEE_CAP_SPREAD));
  }

  private XtRequest signRaised(UnsignedXt calls, PreparedXt prepared, LongSupplier raise) {
    if (!prepared.wouldCommit()) {
      throw new XtException.WouldFail(present(prepared.reason(), "reason"));
    }
    var responses = present(prepared.legs(), "legs");
    var binding = present(prepared.binding(), "binding");
    var legs = withAddedLegs(calls, responses);
    long deadline = requireNonNullElse(calls.deadline(), binding.deadline());
    var asPrepared = builder(binding.networkId(), deadline);
    var xt = builder(binding.networkId(), deadline);
    var fee = BigInteger.ZERO;
    var unsafeAlone = new ArrayList<>(present(prepared.unsafeAlone(), "unsafeAlone"));
    for (var i = 0; i < legs.size(); i++) {
      var leg = legs.get(i);
      var transactions = responses.get(i).transactions();
      if (!leg.chainId().equals(responses.get(i).chainId())
          || leg.calls().size() != transactions.size()) {
        throw wrong("its leg for rollup " + leg.chainId() + " has other transactions");
      }
      for (var j = 0; j < transactions.size(); j++) {
        var call = leg.calls().get(j);
        checkMailbox(transactions.get(j));
        asPrepared.add(leg.chainId(), keyOf(call.from()), body(call, transactions.get(j), 0));
        var body = body(call, transactions.get(j), raise.getAsLong());
        xt.add(leg.chainId(), keyOf(call.from()), body);
        fee = fee.add(body.feeCap().times(body.gasLimit()).amount());
        if (body.data().isEmpty()) {
          unsafeAlone.add(new TransactionPosition(leg.chainId(), j));
        }
      }
    }
    checkBinding(asPrepared.binding(), binding.hash());
    if (fee.compareTo(maxFee.amount()) > 0) {
      throw new NotSigned(
          Objection.FEE_TOO_HIGH,
          "its gas may cost %s wei, and the limit is %s".formatted(fee, maxFee));
    }
    if (!mayRunAlone) {
      checkSafeAlone(unsafeAlone);
    }
    return xt.sign();
  }

  /** Returns the user's legs, plus one for each further rollup that their contracts call. */
  private List<UnsignedLeg> withAddedLegs(UnsignedXt calls, List<PreparedLeg> responses) {
    var chains = responses.stream().map(PreparedLeg::chainId).distinct().count();
    if (chains != responses.size() || chains < Math.max(2, calls.legs().size())) {
      throw wrong("it lacks a leg, or has two for one rollup");
    }
    var legs = new ArrayList<UnsignedLeg>();
    for (var response : responses) {
      var own =
          legs.size() < calls.legs().size()
              ? calls.legs().get(legs.size())
              : new UnsignedLeg(response.chainId(), List.of());
      legs.add(withAddedCalls(own, response.transactions(), calls.serveFrom()));
    }
    return legs;
  }

  /**
   * Adds to a leg the helper calls that the queue proposed when it prepared the xT. Only two are
   * allowed: a first call that fetches the results of cross-rollup views and, if the user has no
   * calls in the leg, a last call that executes incoming cross-rollup calls.
   */
  private UnsignedLeg withAddedCalls(
      UnsignedLeg own, List<PreparedTransaction> prepared, @Nullable Address sender) {
    var all = new ArrayList<>(own.calls());
    if (sender != null && prepared.size() > all.size()) {
      var first = prepared.getFirst().data();
      if (CallRouterContract.fetchesViews(first) && first.size() <= MAX_SERVE_BYTES) {
        all.addFirst(UnsignedCall.of(sender, contracts.router(), first));
      }
      if (own.calls().isEmpty() && prepared.size() == all.size() + 1) {
        all.add(serve(sender, prepared.getLast()));
      }
    }
    if (own.calls().isEmpty() && (all.isEmpty() || all.size() != prepared.size())) {
      throw wrong("it adds transactions on rollup " + own.chainId());
    }
    return new UnsignedLeg(own.chainId(), all);
  }

  /**
   * Checks that a transaction which the queue added to the user's xT only calls {@code serve}, the
   * function that executes incoming cross-rollup calls. Returns it as a call that sends no ether.
   */
  private UnsignedCall serve(Address sender, PreparedTransaction added) {
    checkMailbox(added);
    var data = added.data();
    var isRouters = CallRouterContract.isServe(data);
    var servers = isRouters ? List.of(contracts.router()) : contracts.orders();
    var to = servers.stream().filter(it -> it.toString().equalsIgnoreCase(added.to())).findFirst();
    if (!(isRouters || OrdersContract.isServe(data))
        || to.isEmpty()
        || data.size() > MAX_SERVE_BYTES) {
      throw wrong("it adds a call that is no serve, or too long");
    }
    return UnsignedCall.of(sender, to.get(), data);
  }

  private XtBuilder builder(String networkId, long deadline) {
    var latest = clock.instant().plus(XtBinding.MAX_LIFETIME).getEpochSecond();
    if (notNegative(deadline, "deadline") > latest) {
      throw new NotSigned(
          Objection.FAR_DEADLINE, "its deadline is over an hour away by the signer's clock");
    }
    try {
      return new XtBuilder(
          new NetworkId(networkId), contracts.mailbox(), Instant.ofEpochSecond(deadline));
    } catch (IllegalArgumentException _) {
      throw wrong("its networkId is not valid");
    }
  }

  /** Builds a call's transaction. The caller's nonce and gas override the network's. */
  private static Transaction body(UnsignedCall call, PreparedTransaction response, long raise) {
    return new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            notNegative(requireNonNullElse(call.nonce(), response.nonce()), "nonce"),
            notNegative(requireNonNullElse(call.gas(), present(response.gas(), "gas")), "gas"),
            Wei.of(notNegative(response.maxFeePerGas(), "maxFeePerGas")).plus(Wei.of(raise)),
            Wei.of(notNegative(response.maxPriorityFeePerGas(), "maxPriorityFeePerGas")),
            Optional.ofNullable(call.to()),
            call.wei(),
            call.input(),
            List.of())
        .withAuthorizations(call.authorizations());
  }

  private void checkMailbox(PreparedTransaction response) {
    var own = contracts.mailbox().toString();
    for (var entry : response.accessList()) {
      if (!own.equalsIgnoreCase(entry.address())) {
        throw new NotSigned(
            Objection.OTHER_MAILBOX,
            "the network names the mailbox %s, and yours is %s".formatted(entry.address(), own));
      }
    }
  }

  /**
   * Throws if the locally computed binding hash differs from the one in the network's response, as
   * it does if the network changed any field of a call.
   */
  private static void checkBinding(XtBinding own, Hash32 named) {
    if (!own.hash().equals(named)) {
      throw wrong("its binding belongs to other transactions");
    }
  }

  private void checkSafeAlone(List<TransactionPosition> unsafe) {
    if (!unsafe.isEmpty()) {
      throw new NotSigned(
          Objection.UNSAFE_ALONE,
          "transaction %d on rollup %s does not use the mailbox, so it could also run alone"
              .formatted(unsafe.getFirst().index(), unsafe.getFirst().chainId()));
    }
  }

  private Signer keyOf(Address sender) {
    return keys.stream()
        .filter(key -> key.address().equals(sender))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("the signer has no key of " + sender));
  }

  private static long notNegative(long number, String field) {
    if (number < 0) {
      throw wrong("its " + field + " is negative");
    }
    return number;
  }

  private static <T> T present(@Nullable T value, String field) {
    if (value == null) {
      throw wrong("it lacks " + field);
    }
    return value;
  }

  private static NotSigned wrong(String how) {
    return new NotSigned(
        Objection.WRONG_RESPONSE, "the network's response does not match your request: " + how);
  }
}
