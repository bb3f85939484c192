package network.superblock.service.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.leadership.Leader;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.service.lifecycle.UnavailableException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
@Tag("acceptance")
class SlotTopicReaderIT extends TopicReading {

  private static final Sender A = new Sender.Publisher(Role.SLOT_SERVICE, "a");
  private static final Sender B = new Sender.Publisher(Role.SLOT_SERVICE, "b");
  private static final Term ONE = new Term(1);
  private static final Term TWO = new Term(2);

  private final List<SlotEntry> entries = new CopyOnWriteArrayList<>();
  // The log of the test before is cut off.
  private final long first = network.raw().truncate(Topic.SLOT.topicName());
  private final TopicClients reading = factory.join(new Sender.Publisher(Role.SLOT_SERVICE, "log"));

  @BeforeEach
  void forgetDeadLetters() {
    network.raw().truncate(Topic.SLOT.deadLetterTopicName());
  }

  @Test
  void readsWhatTheLeaderWroteAndDropsTheRest() throws Exception {
    var a = writer(A, key(A, Long.MAX_VALUE));
    var b = writer(B, key(B, Long.MAX_VALUE));
    append(a, ONE, new LeaderClaim(ONE, "a"), startSlot(1, 7));
    append(b, ONE, new LeaderClaim(ONE, "b"));
    append(b, TWO, new LeaderClaim(TWO, "b"));
    append(a, ONE, new RequestSeal(new Slot(1), List.of()));
    append(b, TWO, new RequestSeal(new Slot(1), List.of()));

    read(SlotLogPosition.BEGINNING);
    assertThat(entries)
        .extracting(SlotEntry::record)
        .containsExactly(
            new LeaderClaim(ONE, "a"),
            startSlot(1, 7),
            new LeaderClaim(TWO, "b"),
            new RequestSeal(new Slot(1), List.of()));
    assertThat(entries)
        .extracting(SlotEntry::offset)
        .containsExactly(first, first + 1, first + 3, first + 5);
    assertThat(entries.getLast().leader()).isEqualTo(new Leader(TWO, "b"));
  }

  @Test
  void goesOnFromASavedOffset() throws Exception {
    var a = writer(A, key(A, Long.MAX_VALUE));
    append(a, ONE, new LeaderClaim(ONE, "a"), startSlot(1, 7));
    read(SlotLogPosition.BEGINNING);
    var position = entries.getLast().after();
    assertThat(position)
        .isEqualTo(new SlotLogPosition(first + 2, Optional.of(new Leader(ONE, "a")), 7));
    append(a, ONE, new RequestSeal(new Slot(1), List.of()));

    entries.clear();
    read(position);
    assertThat(entries)
        .extracting(SlotEntry::record)
        .containsExactly(new RequestSeal(new Slot(1), List.of()));
  }

  @Test
  void believesAKeyFromTheSlotThatNamesItUntilTheOneThatDoesNot() throws Exception {
    var old = key(A, 20);
    var a = writer(A, old);
    append(a, ONE, new LeaderClaim(ONE, "a"), startSlot(1, 10));
    var b = writer(B, key(B, Long.MAX_VALUE));
    append(b, TWO, new LeaderClaim(TWO, "b"), startSlot(2, 25));
    // Its key was taken out at L1 block 20: the log has moved on.
    append(a, new Term(3), new LeaderClaim(new Term(3), "a"));
    append(b, TWO, new RequestSeal(new Slot(2), List.of()));

    read(SlotLogPosition.BEGINNING);
    assertThat(entries)
        .extracting(SlotEntry::offset)
        .containsExactly(first, first + 1, first + 2, first + 3, first + 5);
    await().until(() -> network.raw().read("sbcp.slot.dlt").size() == 1);
  }

  @Test
  void otherReadersFollowTheKeysOfTheSlot() throws Exception {
    var retired = new Sender.Publisher(Role.XT_QUEUE_SERVICE, "retired");
    var old = RegisteredKeys.newKey();
    factory.keys.register(retired, old, 20);
    var a = writer(A, key(A, Long.MAX_VALUE));
    append(a, ONE, new LeaderClaim(ONE, "a"), startSlot(1, 10));
    var log = closing(reading.readSlots("slots", SlotLogPosition.BEGINNING, entries::addAll));
    awaitCaughtUp(log);

    var collecting = new Collecting();
    closing(reading.read("xt", Set.of(Topic.XT), ReadFrom.beginning(), collecting));
    var writer = closing(factory.clients(retired, old).writer("test"));
    writer.append(Messages.outgoing(1)).get();
    collecting.awaitSize(1);
    append(a, ONE, startSlot(2, 30));
    await().until(() -> entries.size() == 3);
    writer.append(Messages.outgoing(2)).get();
    await().until(() -> network.raw().read("sbcp.xt.dlt").size() == 1);
    assertThat(collecting.all).hasSize(1);
  }

  @Test
  void repeatsTheSameEntriesUntilAnOutageIsOver() throws Exception {
    append(writer(A, key(A, Long.MAX_VALUE)), ONE, new LeaderClaim(ONE, "a"), startSlot(1, 7));
    var seen = new ArrayList<List<SlotEntry>>();
    var reader =
        reading.readSlots(
            "slots",
            SlotLogPosition.BEGINNING,
            batch -> {
              seen.add(batch);
              if (seen.size() < 3) {
                throw new UnavailableException("Postgres is away", new IllegalStateException());
              }
            });
    awaitCaughtUp(closing(reader));
    assertThat(seen).hasSize(3).allMatch(batch -> batch.equals(seen.getFirst()));
  }

  /** Else it would follow another leader than everybody else. */
  @Test
  void waitsForL1BeforeItRefusesARecordOfThisTopic() throws Exception {
    append(writer(A, key(A, Long.MAX_VALUE)), ONE, new LeaderClaim(ONE, "a"), startSlot(1, 7));
    var newcomer = RegisteredKeys.newKey();
    append(writer(B, newcomer), TWO, new LeaderClaim(TWO, "b"));
    factory.keys.l1IsAway = true;
    var reader = reading.readSlots("slots", SlotLogPosition.BEGINNING, entries::addAll);
    closing(reader);
    await().until(() -> factory.keys.refreshed.get() >= 2);
    factory.keys.register(B, newcomer, Long.MAX_VALUE);
    factory.keys.l1IsAway = false;
    awaitCaughtUp(reader);
    assertThat(entries)
        .extracting(SlotEntry::record)
        .containsExactly(new LeaderClaim(ONE, "a"), startSlot(1, 7), new LeaderClaim(TWO, "b"));
  }

  @Test
  void waitsForRecordsThatTheTopicHasLost() {
    var beyond = new SlotLogPosition(first + 99, Optional.empty(), 0);
    assertThatThrownBy(() -> reading.readSlots("slots", beyond, entries::addAll))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("has lost its last records");
  }

  private SigningKey key(Sender sender, long until) {
    var key = RegisteredKeys.newKey();
    factory.keys.register(sender, key, until);
    return key;
  }

  private TopicWriter writer(Sender sender, SigningKey key) {
    return closing(factory.clients(sender, key).writer("slots"));
  }

  private void read(SlotLogPosition from) throws Exception {
    try (var reader = reading.readSlots("slots", from, entries::addAll)) {
      awaitCaughtUp(reader);
    }
  }

  private static void append(TopicWriter writer, Term term, SlotRecord... records)
      throws Exception {
    var outgoing = new ArrayList<OutgoingMessage>();
    for (var record : records) {
      outgoing.add(new OutgoingMessage(Topic.SLOT, term, record));
    }
    writer.append(outgoing).get();
  }

  private static StartSlot startSlot(long slot, long l1Block) {
    return new StartSlot(
        new SlotOpening(
            new Slot(slot),
            SlotOpening.VERSION,
            Collections.emptySortedMap(),
            new L1BlockRef(l1Block, Hash32.ZERO),
            InputOffsets.NONE,
            Ledger.genesis(Hash32.fromHex("0x" + "22".repeat(32)))));
  }
}
