package network.superblock.xtqueue.admission;

import static java.util.Objects.requireNonNullElse;

import java.math.BigInteger;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding.Decoded;
import network.superblock.ethereum.transaction.TransactionDecoding.Malformed;
import network.superblock.ethereum.transaction.TransactionDecoding.WrongChain;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.AdmissionRefusal;
import network.superblock.protocol.queue.RequestLimits;
import network.superblock.protocol.queue.XtTraffic;
import network.superblock.xtqueue.RollupDirectory;
import network.superblock.xtqueue.XtHaltSwitch;
import network.superblock.xtqueue.XtQueueProperties;
import network.superblock.xtqueue.admission.AdmissionResult.Refused;
import network.superblock.xtqueue.admission.XtSubmission.SubmittedLeg;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Checks that a submission is an xT. It checks the sizes before the signatures, so an oversized
 * request costs little. See docs/protocol.md, "The life of an xT".
 */
@Component
public final class XtValidator {

  private final XtQueueProperties rules;
  private final RollupDirectory rollups;
  private final XtHaltSwitch haltSwitch;
  private final InstantSource clock;

  XtValidator(
      XtQueueProperties rules,
      RollupDirectory rollups,
      XtHaltSwitch haltSwitch,
      InstantSource clock) {
    this.rules = rules;
    this.rollups = rollups;
    this.haltSwitch = haltSwitch;
    this.clock = clock;
  }

  /**
   * Validates off the network threads. It fails as unavailable until the registry has been read.
   */
  public Mono<XtValidation> validate(XtSubmission submission) {
    return Mono.fromCallable(() -> check(submission)).subscribeOn(Schedulers.parallel());
  }

  private XtValidation check(XtSubmission submission) {
    // Offers carry milliseconds.
    var now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    var shape = misshapen(submission);
    if (shape.isPresent()) {
      return shape.get();
    }
    var expiresIn = requireNonNullElse(submission.expiresIn(), rules.defaultExpiry());
    if (!expiresIn.isPositive() || expiresIn.compareTo(rules.maxExpiry()) > 0) {
      return new Refused(
          AdmissionRefusal.BAD_EXPIRY,
          "expiresIn must be positive and at most %s, not %s"
              .formatted(rules.maxExpiry(), expiresIn));
    }

    return readLegs(submission, now, now.plus(expiresIn));
  }

  private XtValidation readLegs(XtSubmission submission, Instant now, Instant expiresAt) {

    var nonces = new ArrayList<XtValidation.LegNonce>();
    var tips = new TreeSet<BigInteger>();
    for (var leg : submission.transactions()) {
      var decoder = new TransactionDecoder(leg.chainId());
      for (var i = 0; i < leg.rawTransactions().size(); i++) {
        switch (decoder.decode(leg.rawTransactions().get(i))) {
          case Decoded(var signed) -> {
            nonces.add(new XtValidation.LegNonce(leg.chainId(), signed.sender(), signed.nonce()));
            tips.add(signed.body().highestTip().amount());
          }
          case WrongChain wrong -> {
            return new Refused(
                AdmissionRefusal.WRONG_CHAIN,
                place(leg, i) + " is signed for chain " + wrong.signedFor());
          }
          case Malformed(var message) -> {
            return new Refused(
                AdmissionRefusal.MALFORMED_TRANSACTION, place(leg, i) + ": " + message);
          }
        }
      }
    }
    var xt = new XtRequest(submission.transactions().stream().map(XtValidator::toRequest).toList());
    return new XtValidation.Passed(
        xt, xt.id(), nonces, tips.first(), now, expiresAt, objection(xt.chains()));
  }

  /** Checks the number and the sizes of the legs. */
  public static Optional<Refused> misshapen(XtSubmission submission) {
    var legs = submission.transactions();
    if (legs.size() < 2) {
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
          AdmissionRefusal.ADMISSION_PAUSED, "An operator has halted all cross-chain transactions");
    }
    for (var chain : chains) {
      switch (rollups.registrationOf(chain)) {
        case ACTIVE -> {}
        case INACTIVE -> {
          return refuse(AdmissionRefusal.INACTIVE_CHAIN, "Chain " + chain + " takes no part now");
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

  private static String place(SubmittedLeg leg, int index) {
    return "Transaction " + index + " of chain " + leg.chainId();
  }

  private static TransactionRequest toRequest(SubmittedLeg leg) {
    return new TransactionRequest(leg.chainId(), leg.rawTransactions());
  }
}
