package network.superblock.slot.kafka;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import network.superblock.messages.Topic;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.service.inbox.Inbox;
import network.superblock.service.kafka.ReadFrom;
import network.superblock.service.kafka.Receiver;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicReader;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.slot.SlotInput;
import network.superblock.slot.domain.PublisherInput;

/**
 * Reads the input topics while this replica leads, and the leader's heartbeats while it does not.
 * Opening and closing a reader can block, so each reader gets a thread of its own.
 */
public final class KafkaPublisherInputs implements AutoCloseable {

  private static final Set<Topic> TOPICS =
      EnumSet.of(Topic.VOTE, Topic.XT, Topic.BLOCK_VERDICT, Topic.SUPERBLOCK);

  private final TopicClients clients;
  private final Inbox<SlotInput> inbox;
  private Optional<Thread> reading = Optional.empty();
  private boolean isClosed;

  public KafkaPublisherInputs(TopicClients clients, Inbox<SlotInput> inbox) {
    this.clients = clients;
    this.inbox = inbox;
  }

  /** Stops consuming heartbeats, and consumes the input topics as leader of the given term. */
  public void lead(Term term, InputOffsets from) {
    switchTo(
        "inputs", () -> clients.read("inputs", TOPICS, ReadFrom.offsets(from), new ToInbox(term)));
  }

  /** Switches this replica to following: it consumes leader heartbeats instead of inputs. */
  public void follow() {
    switchTo("heartbeats", () -> clients.readHeartbeats(this::onHeartbeats));
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    reading.ifPresent(Thread::interrupt);
  }

  private synchronized void switchTo(String what, Callable<TopicReader> opening) {
    if (isClosed) {
      return;
    }
    reading.ifPresent(Thread::interrupt);
    reading = Optional.of(Thread.ofPlatform().daemon().name(what).start(() -> read(what, opening)));
  }

  private static void read(String what, Callable<TopicReader> opening) {
    try (var _ = BackOff.DEFAULT.retry("reading the " + what, opening)) {
      Thread.currentThread().join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void onHeartbeats(List<ReceivedRecord> heartbeats) throws InterruptedException {
    for (var heartbeat : heartbeats) {
      inbox.put(new SlotInput.OtherInput(new PublisherInput.HeartbeatRead(heartbeat.term())));
    }
  }

  private final class ToInbox implements Receiver {

    private final Term term;

    ToInbox(Term term) {
      this.term = term;
    }

    @Override
    public void receive(List<ReceivedRecord> records) throws InterruptedException {
      for (var received : records) {
        inbox.put(
            new SlotInput.OtherInput(
                new PublisherInput.InputRead(
                    term,
                    received.topic().topicName() + "-" + received.partition(),
                    received.offset(),
                    received.message())));
      }
    }

    @Override
    public void caughtUp() throws InterruptedException {
      inbox.put(new SlotInput.OtherInput(new PublisherInput.InputsCaughtUp(term)));
    }
  }
}
