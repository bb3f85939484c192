package network.superblock.slot;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Topic;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.service.clock.WallClock;
import network.superblock.service.inbox.Inbox;
import network.superblock.service.inbox.InboxOptions;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicClients;
import network.superblock.slot.SlotInput.EntryRead;
import network.superblock.slot.SlotInput.OtherInput;
import network.superblock.slot.domain.PublisherInput.LogCaughtUp;
import network.superblock.slot.domain.PublisherInput.LogIsWhole;
import network.superblock.slot.kafka.SlotLogReader;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a replica reads of the slot topic when it starts. */
@Timeout(300)
@Tag("acceptance")
class RestartIT {

  private static final Term ONE = new Term(1);
  private static final Term TWO = new Term(2);

  /** One history: each part needs what the part before has left. */
  @Test
  void readsTheLastSlotsAloneAsLongAsTheyAreThere() throws Exception {
    try (var network = TestNetwork.start()) {
      var first = network.beanOf(Replica.sender("one"), TopicClients.class);
      var second = network.beanOf(Replica.sender("two"), TopicClients.class);

      assertThat(readAtStart(first))
          .containsExactly(
              new OtherInput(new LogIsWhole()), new OtherInput(new LogCaughtUp(new Term(0))));

      write(first, ONE, new LeaderClaim(ONE, "one"), opening(1), seal(1));
      try (var running = new Feed(first)) {
        running.awaitCaughtUp();
        write(second, TWO, new LeaderClaim(TWO, "two"), opening(2), seal(2));
        await().atMost(TIMEOUT).until(() -> first.sharedSlotPosition("slots").read().isPresent());
      }
      // A deposed leader wakes up: its claim counts for nobody, also not for who begins after it.
      write(first, ONE, new LeaderClaim(ONE, "one"), opening(3));
      var read = readAtStart(second);
      assertThat(records(read)).containsExactly(opening(2), seal(2));
      assertThat(read).last().isEqualTo(new OtherInput(new LogCaughtUp(TWO)));

      assertThat(first.beforeLastSlotRecords(100)).isEqualTo(SlotLogPosition.BEGINNING);
      assertThat(first.ends(Set.of(Topic.SLOT)).next().values())
          .containsExactly(first.beforeLastSlotRecords(2).next() + 2);

      network.raw().truncate(Topic.SLOT.topicName());
      write(second, TWO, new LeaderClaim(TWO, "two"), opening(3), seal(3));
      assertThat(records(readAtStart(first)))
          .as("the place is gone")
          .containsExactly(new LeaderClaim(TWO, "two"), opening(3), seal(3));
    }
  }

  /** A replica's feed that keeps the offset of one slot, with all that it has fed. */
  private static final class Feed implements AutoCloseable {

    final List<SlotInput> read = new CopyOnWriteArrayList<>();
    private final Inbox<SlotInput> inbox =
        Inbox.start(new InboxOptions("test", 64, 8), new WallClock(), read::addAll);
    private final SlotLogReader feed;

    Feed(TopicClients clients) {
      feed = new SlotLogReader(clients, inbox, 1);
      feed.start();
    }

    void awaitCaughtUp() {
      await().atMost(TIMEOUT).until(() -> read.stream().anyMatch(Feed::isCaughtUp));
    }

    private static boolean isCaughtUp(SlotInput input) {
      return input instanceof OtherInput(LogCaughtUp _);
    }

    @Override
    public void close() {
      feed.stop();
      inbox.close();
    }
  }

  private static List<SlotInput> readAtStart(TopicClients clients) {
    try (var feed = new Feed(clients)) {
      feed.awaitCaughtUp();
      return feed.read;
    }
  }

  private static List<SlotRecord> records(List<SlotInput> read) {
    return read.stream()
        .filter(EntryRead.class::isInstance)
        .map(input -> ((EntryRead) input).entry().record())
        .toList();
  }

  private static void write(TopicClients clients, Term term, SlotRecord... records)
      throws Exception {
    try (var writer = clients.writer("slots")) {
      writer
          .append(
              Arrays.stream(records)
                  .map(record -> new OutgoingMessage(Topic.SLOT, term, record))
                  .toList())
          .get();
    }
  }

  private static SlotRecord opening(long slot) {
    return new StartSlot(
        new SlotOpening(
            new Slot(slot),
            SlotOpening.VERSION,
            Collections.emptySortedMap(),
            new L1BlockRef(slot, Hash32.ZERO),
            InputOffsets.NONE,
            Ledger.genesis(TestNetwork.GENESIS_HASH)));
  }

  private static SlotRecord seal(long slot) {
    return new RequestSeal(new Slot(slot), List.of());
  }
}
