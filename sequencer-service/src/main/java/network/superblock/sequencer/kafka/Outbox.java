package network.superblock.sequencer.kafka;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.CircMessage;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.sequencer.OwnTopic;
import network.superblock.runtime.failpoint.Failpoints;
import network.superblock.runtime.kafka.Outgoing;
import network.superblock.runtime.kafka.TopicClients;
import network.superblock.runtime.kafka.TopicWriter;
import network.superblock.runtime.lifecycle.BackOff;
import network.superblock.runtime.lifecycle.Reason;
import network.superblock.runtime.lifecycle.UnavailableException;
import network.superblock.wire.Topic;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the sequencer's messages in their order, and keeps trying until Kafka has them. The caller
 * never waits: a thread of its own does.
 */
public final class Outbox implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Outbox.class);

  /** Longer than any outage that a rollup sits out. */
  private static final Duration PATIENCE = Duration.ofDays(7);

  private final TopicWriter writer;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("outbox").factory());

  public Outbox(TopicClients topics) {
    this.writer = topics.writer("sequencer", PATIENCE);
  }

  /** Writes a message to the topic that it belongs to. */
  public void send(Term term, ProtocolMessage message) {
    append(new Outgoing(topicOf(message), term, message));
  }

  public void claim(OwnTopic topic, SequencerClaim claim) {
    append(new Outgoing(topicOf(topic), claim.term(), claim));
  }

  private void append(Outgoing message) {
    thread.execute(() -> {
      try {
        write(message);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /**
   * Hands the message to the producer, which keeps trying by itself. It can't be made while no
   * broker's name is known, and nothing is signed while a remote signer is away.
   */
  private void write(Outgoing message) throws InterruptedException {
    var kind = message.message().getClass().getSimpleName();
    var written =
        BackOff.DEFAULT.retry(
            "sending a " + kind,
            () -> {
              var begun = begin(message);
              if (!begun.isCompletedExceptionally() || isHopeless(begun.exceptionNow()))
                return begun;
              throw new UnavailableException("the producer refuses it", begun.exceptionNow());
            });
    var _ =
        written.whenComplete((_, failure) -> {
          if (failure == null) Failpoints.reach("sequencer.sent", List.of(message.message()));
          else log.error("a {} is lost: {}", kind, Reason.of(failure));
        });
  }

  private CompletableFuture<?> begin(Outgoing message) {
    try {
      return writer.append(message);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** No reader would take it, however often it is written. */
  private static boolean isHopeless(Throwable failure) {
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
      case Vote _, VoteWithdrawn _ -> Topic.VOTE;
      case CircMessage _ -> Topic.MAILBOX;
      case L2Block _, CandidateBlock _, BlockRequest _ -> Topic.BLOCK;
      default -> throw new IllegalArgumentException("no sequencer sends a " + message.getClass());
    };
  }
}
