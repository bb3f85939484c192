package network.superblock.sequencer.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import network.superblock.messages.Topic;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.FinalityReport;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.sequencer.building.HeadSigner;
import network.superblock.sequencer.disk.RecentHeadsFile;
import network.superblock.sequencer.domain.api.OwnTopic;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.UnavailableException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the sequencer's messages in order on its own thread, and retries until it succeeds. */
public final class SequencerWriter implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(SequencerWriter.class);

  /** The delivery timeout, longer than any expected Kafka outage. */
  private static final Duration TIMEOUT = Duration.ofDays(7);

  private final TopicWriter writer;
  private final HeadSigner heads;
  private final RecentHeadsFile recent;
  private final List<OutgoingMessage> pending = new ArrayList<>();
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("outbox").factory());

  public SequencerWriter(TopicClients topics, HeadSigner heads, RecentHeadsFile recent) {
    this.recent = recent;
    this.heads = heads;
    this.writer = topics.writer("sequencer", TIMEOUT);
  }

  public void send(Term term, ProtocolMessage message) {
    pending.add(new OutgoingMessage(topicOf(message), term, message));
  }

  public void claim(OwnTopic topic, SequencerClaim claim) {
    pending.add(new OutgoingMessage(topicOf(topic), claim.term(), claim));
  }

  /** Writes the messages of one step of the sequencer as one batch. */
  public void flush() {
    if (pending.isEmpty()) {
      return;
    }
    var batch = List.copyOf(pending);
    pending.clear();
    thread.execute(() -> {
      try {
        write(batch);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /**
   * Passes messages to the Kafka producer. The producer retries failed writes itself, so this
   * method retries only failures before that point: a broker name that does not resolve, a remote
   * signer that is down, or a failure to save the block hashes to disk.
   */
  private void write(List<OutgoingMessage> batch) throws InterruptedException {
    var messages = batch.stream().map(OutgoingMessage::message).toList();
    var kind = messages.getLast().getClass().getSimpleName();
    var written =
        BackOff.DEFAULT.retry(
            "sending a " + kind,
            () -> {
              var begun = begin(batch);
              if (!begun.isCompletedExceptionally() || isPermanent(begun.exceptionNow())) {
                return begun;
              }
              throw new UnavailableException("the producer refuses it", begun.exceptionNow());
            });
    if (written.isCompletedExceptionally() && batch.size() > 1) {
      // Retry the batch's messages one by one, so that an oversized one fails alone.
      for (var message : batch) {
        write(List.of(message));
      }
      return;
    }
    var _ =
        written.whenComplete((_, failure) -> {
          if (failure == null) {
            Failpoints.reach("sequencer.sent", messages);
          } else {
            log.error("a {} is lost: {}", kind, Failures.describe(failure));
          }
        });
  }

  private CompletableFuture<?> begin(List<OutgoingMessage> batch) {
    try {
      recent.add(batch.stream().map(OutgoingMessage::message).toList());
      return writer.append(heads.signed(batch));
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Returns whether a Kafka write failed permanently: the message is invalid or too large. */
  private static boolean isPermanent(Throwable failure) {
    return failure instanceof IllegalArgumentException
        || failure.getCause() instanceof RecordTooLargeException;
  }

  @Override
  public void close() {
    thread.shutdownNow();
    writer.close();
  }

  static Topic topicOf(OwnTopic topic) {
    return switch (topic) {
      case VOTES -> Topic.VOTE;
      case BLOCKS -> Topic.BLOCK;
    };
  }

  private static Topic topicOf(ProtocolMessage message) {
    return switch (message) {
      case Vote _, VoteWithdrawn _, PreCommitResponse _ -> Topic.VOTE;
      case L2Block _, CandidateBlock _, BlockRequest _, RewindReport _, FinalityReport _ ->
          Topic.BLOCK;
      default -> throw new IllegalArgumentException("no sequencer sends a " + message.getClass());
    };
  }
}
