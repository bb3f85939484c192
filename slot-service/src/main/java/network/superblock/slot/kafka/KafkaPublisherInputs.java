package network.superblock.slot.kafka;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.InputOffsets;
import network.superblock.protocol.slot.PublisherInput;
import network.superblock.runtime.inbox.Inbox;
import network.superblock.runtime.kafka.ReadFrom;
import network.superblock.runtime.kafka.Received;
import network.superblock.runtime.kafka.Receiver;
import network.superblock.runtime.kafka.TopicClients;
import network.superblock.runtime.kafka.TopicReader;
import network.superblock.runtime.lifecycle.BackOff;
import network.superblock.slot.SlotInput;
import network.superblock.wire.Topic;

/**
 * Reads the input topics for the leader, with one thread for each leadership. Opening and closing a
 * reader can block, and the publisher's loop must not.
 */
public final class KafkaPublisherInputs implements AutoCloseable {

  private static final Set<Topic> TOPICS =
      EnumSet.of(Topic.VOTE, Topic.XT, Topic.BLOCK_VERDICT, Topic.SUPERBLOCK);

  private final TopicClients clients;
  private final Inbox<SlotInput> inbox;
  private Optional<Thread> reading = Optional.empty();

  public KafkaPublisherInputs(TopicClients clients, Inbox<SlotInput> inbox) {
    this.clients = clients;
    this.inbox = inbox;
  }

  /** Reads for this term from now on, and for no other. */
  public synchronized void start(Term term, InputOffsets from) {
    stop();
    reading =
        Optional.of(
            Thread.ofPlatform()
                .daemon()
                .name("inputs-of-term-" + term)
                .start(() -> read(term, from)));
  }

  public synchronized void stop() {
    reading.ifPresent(Thread::interrupt);
    reading = Optional.empty();
  }

  @Override
  public void close() {
    stop();
  }

  private void read(Term term, InputOffsets from) {
    try (var _ = open(term, from)) {
      Thread.currentThread().join();
    } catch (InterruptedException _) {
      // The leadership is over.
      Thread.currentThread().interrupt();
    }
  }

  private TopicReader open(Term term, InputOffsets from) throws InterruptedException {
    return BackOff.DEFAULT.retry(
        "reading the inputs",
        () -> clients.read("inputs", TOPICS, ReadFrom.offsets(from), new ToInbox(term)));
  }

  private final class ToInbox implements Receiver {

    private final Term term;

    ToInbox(Term term) {
      this.term = term;
    }

    @Override
    public void receive(List<Received> records) throws InterruptedException {
      for (var received : records)
        inbox.put(
            new SlotInput.Told(
                new PublisherInput.InputRead(
                    term,
                    received.topic().topicName() + "-" + received.partition(),
                    received.offset(),
                    received.message())));
    }

    @Override
    public void caughtUp() throws InterruptedException {
      inbox.put(new SlotInput.Told(new PublisherInput.InputsCaughtUp(term)));
    }
  }
}
