package network.superblock.preconfirmation;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static network.superblock.preconfirmation.SdkMetrics.label;

import com.google.protobuf.ByteString;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.libp2p.gossip.Gossip;
import network.superblock.libp2p.gossip.api.PublishResult;
import network.superblock.preconfirmation.api.MessageId;
import network.superblock.preconfirmation.api.PublishReceipt;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkEvent.Origin;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.validation.TxListRules;
import network.superblock.preconfirmation.validation.ValidationOutcome;
import network.superblock.preconfirmation.validation.ValidationReason;

/**
 * Validates, stores and then gossips this node's preconfirmations and transaction lists. Storing
 * them first keeps the node from publishing a conflicting preconfirmation after a crash.
 */
final class GossipPublisher {

  private final SdkConfig config;
  private final Gossip gossip;
  private final GossipValidator validator;
  private final CommitmentImporter importer;
  private final WriterThread writer;
  private final SdkMetrics metrics;

  GossipPublisher(
      SdkConfig config,
      Gossip gossip,
      GossipValidator validator,
      CommitmentImporter importer,
      WriterThread writer,
      SdkMetrics metrics) {
    this.config = config;
    this.gossip = gossip;
    this.validator = validator;
    this.importer = importer;
    this.writer = writer;
    this.metrics = metrics;
  }

  CompletableFuture<PublishReceipt> publish(
      Optional<SignedCommitment> signed, Optional<RawTxList> list) {
    return store(signed, list)
        .thenAccept(GossipPublisher::requireStored)
        .thenCompose(_ -> send(signed, list));
  }

  private CompletableFuture<ValidationOutcome> store(
      Optional<SignedCommitment> signed, Optional<RawTxList> list) {
    var outcome = list.map(TxListRules::validate).orElse(ValidationOutcome.valid());
    var named = signed.map(it -> it.preconfirmation().rawTxListHash());
    if (named.isPresent() && list.isPresent() && !named.get().equals(list.get().hash())) {
      outcome = ValidationOutcome.invalid(ValidationReason.TXLIST_HASH_MISMATCH);
    }
    if (!outcome.isValid()) {
      return completedFuture(outcome);
    }
    if (signed.isEmpty()) {
      return writer.submit(() -> importer.txList(list.orElseThrow(), Origin.LOCAL));
    }
    return validator.prepare(signed.get(), it -> importer.publish(it, list)).get();
  }

  private static void requireStored(ValidationOutcome outcome) {
    var reason = outcome.reason();
    if (outcome.isValid() || reason == ValidationReason.DUPLICATE) {
      return;
    }
    if (reason == ValidationReason.BACKPRESSURE) {
      throw new SdkException.Backpressure("the transaction list storage is full");
    }
    throw new SdkException.Validation(
        reason,
        reason == ValidationReason.TOO_LATE ? "kept, but its slot is over" : "not published");
  }

  /** Gossips a block's transactions before its preconfirmation, so peers need not fetch them. */
  private CompletableFuture<PublishReceipt> send(
      Optional<SignedCommitment> signed, Optional<RawTxList> list) {
    var topics = config.protocols();
    var first = list.map(it -> new TopicPayload(topics.txListTopic(), it.encode()));
    var second = signed.map(it -> new TopicPayload(topics.commitmentTopic(), it.encode()));
    var peers = completedFuture(Integer.MAX_VALUE);
    for (var next : Stream.concat(first.stream(), second.stream()).toList()) {
      peers =
          peers.thenCompose(least -> sendToPeers(next, signed).thenApply(n -> Math.min(least, n)));
    }
    return peers.thenApply(
        n -> new PublishReceipt(first.map(TopicPayload::id), second.map(TopicPayload::id), n));
  }

  /** Publishes a message, retrying while it has no recipients. Returns the recipient count. */
  private CompletionStage<Integer> sendToPeers(
      TopicPayload message, Optional<SignedCommitment> signed) {
    var topic = message.topic();
    var attempts =
        RetryConfig.<PublishResult>custom()
            .maxAttempts(config.timeouts().publishAttempts())
            .waitDuration(config.timeouts().publishRetry())
            .retryOnResult(sent -> sent.recipients().isEmpty())
            .retryOnException(_ -> false);
    // resilience4j swallows exceptions thrown during a retry, so return a failed future.
    Supplier<CompletionStage<PublishResult>> attempt =
        () -> completedFuture(message).thenCompose(it -> sendOnce(it, signed));
    // Retry on the common pool: the node's own scheduler would drop a pending retry at shutdown.
    return Retry.of(topic, attempts.build())
        .executeCompletionStage(ForkJoinPool.commonPool(), attempt)
        .thenApply(sent -> {
          if (!sent.recipients().isEmpty()) {
            return sent.recipients().size();
          }
          throw sent.saturated().isEmpty()
              ? new SdkException.MissingPeer("no peer listens to " + topic)
              : new SdkException.Backpressure("the queues of all peers are full: " + topic);
        });
  }

  private CompletionStage<PublishResult> sendOnce(
      TopicPayload message, Optional<SignedCommitment> signed) {
    var topic = message.topic();
    if (signed.isPresent() && importer.isSlotOver(signed.get().preconfirmation())) {
      throw new SdkException.Timeout("the slot ended before a peer got " + topic);
    }
    return gossip
        .publish(topic, message.payload())
        .exceptionally(failure -> {
          throw new SdkException.Network("gossip is closed, cannot publish to " + topic, failure);
        })
        .thenApply(sent -> {
          count(message, sent);
          return sent;
        });
  }

  private void count(TopicPayload message, PublishResult sent) {
    var failure = sent.saturated().isEmpty() ? "no_peers" : "saturated";
    var outcome = sent.recipients().isEmpty() ? failure : "sent";
    metrics.count(SdkMetrics.GOSSIP_PUBLISH, "topic", label(message.topic()), "outcome", outcome);
    var bytes = (double) message.payload().size() * sent.recipients().size();
    metrics.meters().counter(SdkMetrics.BYTES, "direction", "out").increment(bytes);
  }

  private record TopicPayload(String topic, ByteString payload) {
    MessageId id() {
      return MessageId.of(topic, payload);
    }
  }
}
