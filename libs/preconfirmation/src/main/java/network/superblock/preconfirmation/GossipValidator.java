package network.superblock.preconfirmation;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static network.superblock.preconfirmation.SdkMetrics.label;
import static network.superblock.preconfirmation.validation.ValidationOutcome.ignored;
import static network.superblock.preconfirmation.validation.ValidationOutcome.invalid;

import com.google.protobuf.ByteString;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import network.superblock.libp2p.gossip.api.ReceivedMessage;
import network.superblock.libp2p.gossip.api.Verdict;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.api.MessageId;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.api.SdkEvent.Origin;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.signature.CommitmentSignatures;
import network.superblock.preconfirmation.signature.SignerRecovery;
import network.superblock.preconfirmation.ssz.CommitmentsPage;
import network.superblock.preconfirmation.ssz.MalformedSszException;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.storage.KnownCommitment;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import network.superblock.preconfirmation.validation.CommitmentRules;
import network.superblock.preconfirmation.validation.TxListRules;
import network.superblock.preconfirmation.validation.ValidationOutcome;
import network.superblock.preconfirmation.validation.ValidationReason;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates gossip before it is forwarded. Signatures are checked on the calling thread. */
final class GossipValidator {

  private static final Logger log = LoggerFactory.getLogger(GossipValidator.class);
  private static final Retry RETRY_WHILE_FULL =
      Retry.of(
          "writer-queue",
          RetryConfig.custom()
              .maxAttempts(Integer.MAX_VALUE)
              .waitDuration(Duration.ofMillis(20))
              .retryExceptions(SdkException.Backpressure.class)
              .build());

  private final SdkConfig config;
  private final P2pNode node;
  private final CommitmentRules rules;
  private final PreconfirmationStorage storage;
  private final CommitmentImporter importer;
  private final WriterThread writer;
  private final EventBus events;
  private final InstantSource clock;
  private final SdkMetrics metrics;

  GossipValidator(
      SdkConfig config,
      P2pNode node,
      CommitmentRules rules,
      PreconfirmationStorage storage,
      CommitmentImporter importer,
      WriterThread writer,
      EventBus events,
      InstantSource clock,
      SdkMetrics metrics) {
    this.config = config;
    this.node = node;
    this.rules = rules;
    this.storage = storage;
    this.importer = importer;
    this.writer = writer;
    this.events = events;
    this.clock = clock;
    this.metrics = metrics;
  }

  CompletionStage<Verdict> commitment(ReceivedMessage message) {
    return validate(message, "commitment", id -> readCommitment(message, id));
  }

  CompletionStage<Verdict> txList(ReceivedMessage message) {
    return validate(message, "txlist", id -> readTxList(message.data(), id));
  }

  /**
   * Checks a preconfirmation's format, signature and signer on the calling thread. The returned
   * supplier submits the remaining validation to the writer thread.
   */
  Supplier<CompletableFuture<ValidationOutcome>> prepare(
      SignedCommitment signed, Function<SignerRecovery.Signed, ValidationOutcome> rest) {
    var form = rules.validateFormat(signed);
    if (!form.isValid()) {
      return () -> completedFuture(form);
    }
    return switch (new CommitmentSignatures(config.domain()).recover(signed)) {
      case SignerRecovery.Unrecoverable _ ->
          () -> completedFuture(invalid(ValidationReason.BAD_SIGNATURE));
      case SignerRecovery.Signed recovered -> {
        // Anybody can sign a commitment, so those of strangers must not reach the writer's queue.
        var slot =
            rules.validateSchedule(KnownCommitment.of(recovered.signer(), recovered.canonical()));
        yield slot.status() == ValidationOutcome.Status.IGNORED
            ? () -> completedFuture(slot)
            : () -> writer.submit(() -> rest.apply(recovered));
      }
    };
  }

  /** Imports a peer's page of preconfirmations in order. Returns true if any is new. */
  boolean importPage(PeerId peer, CommitmentsPage page) {
    var from = Optional.of(peer);
    var prepared =
        page.commitments().parallelStream()
            .map(signed -> prepare(signed, it -> importer.commitment(it, from, Origin.REQUEST)))
            .toList();
    var hasNewBlocks = false;
    for (var queued : prepared.stream().map(GossipValidator::awaitCapacity).toList()) {
      score(peer, queued.join());
      hasNewBlocks |= queued.join().isValid();
    }
    return hasNewBlocks;
  }

  private static <T> CompletableFuture<T> awaitCapacity(Supplier<CompletableFuture<T>> submit) {
    return RETRY_WHILE_FULL.executeSupplier(() -> {
      var result = submit.get();
      if (result.isCompletedExceptionally()
          && result.exceptionNow() instanceof SdkException.Backpressure full) {
        throw full;
      }
      return result;
    });
  }

  private void score(PeerId peer, ValidationOutcome outcome) {
    if (outcome.isValid()) {
      node.accepted(peer);
    }
    if (!outcome.penalize()) {
      return;
    }
    node.failed(peer);
    metrics.count(SdkMetrics.VALIDATION_FAILURES, "reason", outcome.reason().label());
    events.publish(new SdkEvent.Refused(peer, outcome.reason()));
  }

  private CompletionStage<Verdict> validate(
      ReceivedMessage message,
      String kind,
      Function<MessageId, CompletableFuture<ValidationOutcome>> read) {
    metrics.meters().counter(SdkMetrics.BYTES, "direction", "in").increment(message.data().size());
    var span = metrics.begin("p2p.message");
    var id = MessageId.of(message.topic(), message.data());
    var isSeen = storage.hasSeen(id, clock.instant());
    return completedFuture(id)
        .thenCompose(isSeen ? _ -> completedFuture(ignored(ValidationReason.DUPLICATE)) : read)
        .exceptionally(GossipValidator::outcomeOf)
        .thenApply(outcome -> {
          var isDuplicate = outcome.reason() == ValidationReason.DUPLICATE;
          if (isDuplicate) {
            metrics.count(SdkMetrics.CACHE_HITS, "kind", isSeen ? "message" : kind);
          }
          score(message.source(), outcome);
          var known = isSeen ? "message_known" : "content_known";
          report(span, message, id, isDuplicate ? known : "new", outcome);
          return outcome.verdict();
        });
  }

  private void report(
      Observation span,
      ReceivedMessage message,
      MessageId id,
      String deduplication,
      ValidationOutcome outcome) {
    var topic = label(message.topic());
    metrics.count(SdkMetrics.GOSSIP_RECEIVED, "topic", topic, "outcome", label(outcome.status()));
    var labels =
        KeyValues.of("topic", topic, "deduplication", deduplication)
            .and("outcome", label(outcome.status()))
            .and("reason", label(outcome.reason()))
            .and("verdict", label(outcome.verdict()));
    SdkMetrics.end(span, labels, KeyValues.of("peer", "" + message.source(), "hash", "" + id));
  }

  private CompletableFuture<ValidationOutcome> readCommitment(
      ReceivedMessage message, MessageId id) {
    if (message.data().size() > SignedCommitment.SIZE) {
      return completedFuture(invalid(ValidationReason.OVERSIZE));
    }
    var from = Optional.of(message.source());
    var signed = SignedCommitment.decode(message.data());
    return prepare(signed, it -> markSeen(id, importer.commitment(it, from, Origin.GOSSIP))).get();
  }

  private CompletableFuture<ValidationOutcome> readTxList(ByteString data, MessageId id) {
    // The gossip message has a 32-byte hash and a 4-byte SSZ offset before the transactions.
    if (data.size() > 32 + 4 + RawTxList.MAX_TXLIST) {
      return completedFuture(invalid(ValidationReason.TXLIST_TOO_LARGE));
    }
    var list = RawTxList.decode(data);
    var outcome = TxListRules.validate(list);
    if (!outcome.isValid()) {
      return completedFuture(outcome);
    }
    return writer.submit(() -> markSeen(id, importer.txList(list, Origin.GOSSIP)));
  }

  private ValidationOutcome markSeen(MessageId id, ValidationOutcome outcome) {
    try {
      if (outcome.isValid() || outcome.verdict() == Verdict.ACCEPT) {
        storage.markSeen(id, clock.instant().plus(config.caches().seenTtl()));
      }
    } catch (SdkException.Storage e) {
      log.debug("{} will be validated again if it comes again", id, e);
    }
    return outcome;
  }

  private static ValidationOutcome outcomeOf(Throwable failure) {
    var cause = failure.getCause();
    if (cause instanceof MalformedSszException) {
      return invalid(ValidationReason.DECODE);
    }
    if (cause instanceof SdkException) {
      log.debug("cannot validate a message now", cause);
    } else {
      log.warn("cannot validate a message", cause);
    }
    return ignored(ValidationReason.BACKPRESSURE);
  }
}
