package network.superblock.xtqueue.admission;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.api.xt.XtSubmission;
import network.superblock.api.xt.XtSubmission.SubmittedLeg;
import network.superblock.contracts.CallRouterContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.BindingCheck;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.RequestLimits;
import network.superblock.protocol.queue.XtTraffic;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.xtqueue.RollupDirectory;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.XtHaltSwitch;
import network.superblock.xtqueue.admission.AdmissionResult.Refused;
import network.superblock.xtqueue.domain.mempool.AdmissionRefusal;
import network.superblock.xtqueue.domain.mempool.NonceUse;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Checks that a submitted xT is well-formed and correctly signed. Sizes are checked first, so an
 * oversized request costs little. See docs/spec/xt.md, "The life of an xT".
 */
@Component
public final class XtValidator {

  private final NetworkId network;
  private final RollupMailboxes mailboxes;
  private final RollupDirectory rollups;
  private final XtHaltSwitch haltSwitch;
  private final InstantSource clock;

  XtValidator(
      NetworkId network,
      RollupMailboxes mailboxes,
      RollupDirectory rollups,
      XtHaltSwitch haltSwitch,
      InstantSource clock) {
    this.network = network;
    this.mailboxes = mailboxes;
    this.rollups = rollups;
    this.haltSwitch = haltSwitch;
    this.clock = clock;
  }

  /** Validates a submitted xT off the event loop. Fails until the L1 registry has been read. */
  public Mono<XtValidation> validate(XtSubmission submission) {
    return Mono.fromCallable(() -> check(submission)).subscribeOn(Schedulers.parallel());
  }

  private XtValidation check(XtSubmission submission) {
    // Truncate the time to milliseconds, the precision of offer records.
    var now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    var shape = checkShape(submission);
    if (shape.isPresent()) {
      return shape.get();
    }
    return checkBinding(requestOf(submission), now);
  }

  /** Converts a submission that has passed {@link #checkShape}. */
  public static XtRequest requestOf(XtSubmission submission) {
    return new XtRequest(submission.transactions().stream().map(XtValidator::toRequest).toList());
  }

  /** Checks the signatures of an xT whose sizes are within the limits, on the caller's thread. */
  public XtValidation checkBinding(XtRequest xt, Instant now) {
    return switch (BindingCheck.of(network, xt)) {
      case BindingCheck.Bound bound -> checkBound(xt, bound, now);
      case BindingCheck.Refused refused -> refusal(refused);
    };
  }

  private XtValidation checkBound(XtRequest xt, BindingCheck.Bound bound, Instant now) {
    // Reject unregistered rollups before validating the legs' mailbox addresses. In the opposite
    // order, a rollup that registers between the two checks would pass without its address checked.
    var objection = objection(xt.chains()).or(() -> badDeadline(bound.binding(), now));
    var nonces = new ArrayList<NonceUse>();
    for (var leg : bound.legs()) {
      var elsewhere =
          mailboxes
              .mailboxOf(leg.chain())
              .flatMap(
                  own -> bound.checkAddresses(leg.chain(), own, CallRouterContract.address(own)));
      if (elsewhere.isPresent()) {
        return refusal(elsewhere.get());
      }
      objection = objection.or(() -> tooMuchGas(xt, leg.chain()));
      objection = objection.or(() -> nonceGap(leg.chain(), leg.transactions()));
      for (var signed : leg.transactions()) {
        objection = objection.or(() -> neverValid(leg.chain(), signed));
      }
      // A sponsored transaction reserves no nonce in the queue, because anyone can wrap it in an xT
      // without its sender's consent.
      leg.bound().forEach(it -> nonces.addAll(NonceUse.of(leg.chain(), it)));
    }
    return new XtValidation.Passed(
        xt, xt.id(), bound.binding(), bound.legs(), nonces, now, objection);
  }

  private static Refused refusal(BindingCheck.Refused refused) {
    var reason =
        switch (refused.fault()) {
          case MALFORMED -> AdmissionRefusal.MALFORMED_TRANSACTION;
          case WRONG_CHAIN -> AdmissionRefusal.WRONG_CHAIN;
          case UNBOUND -> AdmissionRefusal.UNBOUND;
        };
    return new Refused(reason, refused.message());
  }

  private static Optional<Refused> tooMuchGas(XtRequest xt, ChainId chain) {
    return LegBudget.checkGasLimits(LegBudget.gasLimitOf(xt.transactionsOn(chain)))
        .flatMap(
            why -> refuse(AdmissionRefusal.GAS_TOO_HIGH, "On chain " + chain + " " + why.detail()));
  }

  /** Rejects a transaction with too little intrinsic gas, or with a fee cap below its tip. */
  private static Optional<Refused> neverValid(ChainId chain, SignedTransaction signed) {
    var body = signed.body();
    var minimum = body.minimumGas();
    if (body.gasLimit() < minimum) {
      return refuse(
          AdmissionRefusal.GAS_TOO_LOW,
          "Transaction %s on chain %s has a gas limit of %d, and needs at least %d"
              .formatted(signed.hash(), chain, body.gasLimit(), minimum));
    }
    if (body.feeCap().compareTo(body.tipCap()) < 0) {
      return refuse(
          AdmissionRefusal.FEE_TOO_LOW,
          "Transaction %s on chain %s has a fee cap below its tip".formatted(signed.hash(), chain));
    }
    return Optional.empty();
  }

  /**
   * Rejects a leg in which a sender skips a nonce. Transactions after an EIP-7702 authorization are
   * not checked, because the authorization or its delegated code can consume nonces.
   */
  private static Optional<Refused> nonceGap(ChainId chain, List<SignedTransaction> leg) {
    var lastNonces = new HashMap<Address, Long>();
    for (var signed : leg) {
      var nonce = signed.body().nonce();
      var last = lastNonces.put(signed.sender(), nonce);
      if (last != null && nonce > last && nonce - last != 1) {
        return refuse(
            AdmissionRefusal.NONCE_TOO_HIGH,
            "On chain %s, %s follows nonce %d with %d; a leg needs consecutive nonces"
                .formatted(chain, signed.sender(), last, nonce));
      }
      if (!signed.body().authorizations().isEmpty()) {
        break;
      }
    }
    return Optional.empty();
  }

  private static Optional<Refused> badDeadline(XtBinding binding, Instant now) {
    if (now.isBefore(binding.deadline()) && !binding.isTooFarFrom(now)) {
      return Optional.empty();
    }
    return refuse(
        AdmissionRefusal.BAD_DEADLINE,
        "The deadline must lie within an hour after %s, but is %s"
            .formatted(now, binding.deadline()));
  }

  /**
   * Runs the admission checks that are possible before an xT is signed.
   *
   * @param outline a dummy xT with the same chains and transaction sizes
   * @param mayGrow whether legs may still be added, so that a single leg is acceptable
   */
  public Optional<Refused> refusalOfUnsigned(
      XtSubmission outline, Instant deadline, boolean mayGrow) {
    var chains = new TreeSet<>(outline.transactions().stream().map(SubmittedLeg::chainId).toList());
    return checkShape(outline, mayGrow ? 1 : 2)
        .or(() -> objection(chains))
        .or(() -> badDeadline(new XtBinding(Hash32.ZERO, deadline), clock.instant()));
  }

  /** Checks the number and the sizes of the legs. */
  public static Optional<Refused> checkShape(XtSubmission submission) {
    return checkShape(submission, 2);
  }

  private static Optional<Refused> checkShape(XtSubmission submission, int leastLegs) {
    var legs = submission.transactions();
    if (legs.size() < leastLegs) {
      return refuse(
          AdmissionRefusal.SINGLE_CHAIN, "An xT spans at least two chains, not " + legs.size());
    }
    if (legs.size() > RequestLimits.MAX_CHAINS) {
      return refuse(
          AdmissionRefusal.TOO_MANY_CHAINS,
          "It names %d chains; the limit is %d".formatted(legs.size(), RequestLimits.MAX_CHAINS));
    }
    var chains = new TreeSet<ChainId>();
    var bytes = 0L;
    for (var leg : legs) {
      if (!chains.add(leg.chainId())) {
        return refuse(
            AdmissionRefusal.CHAIN_NAMED_TWICE, "Chain " + leg.chainId() + " is named twice");
      }
      if (leg.rawTransactions().isEmpty()) {
        return refuse(AdmissionRefusal.EMPTY_LEG, "Chain " + leg.chainId() + " has no transaction");
      }
      if (leg.rawTransactions().size() > RequestLimits.MAX_TRANSACTIONS_PER_CHAIN) {
        return refuse(
            AdmissionRefusal.TOO_MANY_TRANSACTIONS,
            "Chain %s has %d transactions; the limit is %d"
                .formatted(
                    leg.chainId(),
                    leg.rawTransactions().size(),
                    RequestLimits.MAX_TRANSACTIONS_PER_CHAIN));
      }
      for (var transaction : leg.rawTransactions()) {
        bytes += transaction.size();
      }
    }
    if (bytes > RequestLimits.MAX_BYTES) {
      return refuse(
          AdmissionRefusal.TOO_LARGE,
          "The transactions have %d bytes; the limit is %d"
              .formatted(bytes, RequestLimits.MAX_BYTES));
    }
    return Optional.empty();
  }

  private Optional<Refused> objection(SortedSet<ChainId> chains) {
    if (haltSwitch.traffic() == XtTraffic.HALTED) {
      return refuse(
          AdmissionRefusal.ADMISSION_PAUSED,
          "An operator has halted all cross-rollup transactions");
    }
    for (var chain : chains) {
      switch (rollups.registrationOf(chain)) {
        case ACTIVE -> {}
        case INACTIVE -> {
          return refuse(AdmissionRefusal.INACTIVE_CHAIN, "Chain " + chain + " is inactive");
        }
        case UNKNOWN -> {
          return refuse(AdmissionRefusal.UNKNOWN_CHAIN, "Chain " + chain + " is not registered");
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Refused> refuse(AdmissionRefusal reason, String detail) {
    return Optional.of(new Refused(reason, detail));
  }

  private static TransactionRequest toRequest(SubmittedLeg leg) {
    return new TransactionRequest(leg.chainId(), leg.rawTransactions());
  }
}
