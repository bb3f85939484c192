package network.superblock.service.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.service.kafka.Messages.outgoing;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.testkit.TestNetwork;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Readers meet records in the format of a later release. */
@Timeout(180)
@Tag("acceptance")
class NewerRecordsIT extends TopicReading {

  private static final String WRITER = "written by Superblock 9.1.0 in format version 99";
  private static final Sender SEQUENCER = new Sender.Sequencer(new ChainId(901));
  private static final Sender STORE = new Sender.Publisher(Role.BLOCK_STORE_SERVICE, "a");

  @AfterEach
  void forgetNewerRecords() {
    for (var topic : List.of(Topic.SLOT, Topic.BLOCK_VERDICT, Topic.VOTE)) {
      network.raw().truncate(topic.topicName());
      network.raw().truncate(topic.deadLetterTopicName());
    }
  }

  @Test
  void aServiceStopsAtARecordOfTheLog() {
    var offset = network.raw().write(newer(SLOTS, Topic.SLOT)).offset();

    var reader = closing(slots.readOwnSlots("slots", SlotLogPosition.BEGINNING, _ -> {}));

    assertStops(reader, "sbcp.slot-0, offset " + offset);
    assertThat(reader.next().next()).containsEntry("sbcp.slot-0", offset);
  }

  @Test
  void aServiceStopsAtAVerdict() {
    factory.join(STORE);
    network.raw().write(newer(STORE, Topic.BLOCK_VERDICT));

    assertStops(
        read(Set.of(Topic.BLOCK_VERDICT), ReadFrom.beginning(), new Collecting()),
        "sbcp.block-verdict");
  }

  @Test
  void aSequencerWaitsAtARecordOfTheLogUntilItsKeyIsRevoked() throws Exception {
    var leader = new Sender.Publisher(Role.SLOT_SERVICE, "later");
    var key = RegisteredKeys.newKey();
    factory.keys.register(leader, key, Long.MAX_VALUE);
    network.raw().write(new Impostor(TestNetwork.ID.value(), leader, key).signNewer(Topic.SLOT));
    var sequencer = factory.join(SEQUENCER);
    var before = factory.keys.readAtHead.get();

    var reader = closing(sequencer.readSlots("slots", SlotLogPosition.BEGINNING, _ -> {}));

    await().until(() -> factory.keys.readAtHead.get() >= before + 2 || isCaughtUp(reader));
    assertThat(isCaughtUp(reader)).isFalse();
    factory.keys.revoke(leader, key, 20);
    assertSkips(reader, Topic.SLOT, "NEWER_FORMAT");
  }

  @Test
  void aSequencersRecordStopsNoService() throws Exception {
    factory.join(SEQUENCER);
    network.raw().write(newer(SEQUENCER, Topic.VOTE));
    network.raw().write(newer(SEQUENCER, Topic.SLOT));

    assertSkips(
        read(Set.of(Topic.VOTE), ReadFrom.beginning(), new Collecting()), Topic.VOTE, WRITER);
    assertSkips(
        closing(slots.readSlots("slots", SlotLogPosition.BEGINNING, _ -> {})),
        Topic.SLOT,
        "NOT_ALLOWED_HERE");
  }

  @Test
  void theSignatureCoversTheFormat() throws Exception {
    var record =
        new Impostor(TestNetwork.ID.value(), QUEUE, TestNetwork.keyOf(QUEUE))
            .sign(Topic.XT, outgoing(1).message());
    record.headers().add("sbcp-format", "99 9.1.0".getBytes(UTF_8));
    network.raw().write(record);

    assertSkips(
        read(Set.of(Topic.XT), ReadFrom.beginning(), new Collecting()), Topic.XT, "BAD_SIGNATURE");
  }

  private void assertStops(TopicReader reader, String where) {
    await().until(() -> factory.stopped.isDone() || isCaughtUp(reader));
    assertThat(isCaughtUp(reader)).isFalse();
    assertThat(factory.stopped.join()).hasMessageContainingAll(where, WRITER);
  }

  private void assertSkips(TopicReader reader, Topic topic, String reason) throws Exception {
    awaitCaughtUp(reader);
    await().until(() -> !network.raw().read(topic.deadLetterTopicName()).isEmpty());
    var letter = network.raw().read(topic.deadLetterTopicName()).getLast();
    assertThat(letter.headers().lastHeader("sbcp-refusal").value())
        .asString(UTF_8)
        .contains(reason);
    assertThat(factory.stopped).isNotDone();
  }

  private static boolean isCaughtUp(TopicReader reader) {
    return reader.caughtUp().toCompletableFuture().isDone();
  }

  private static ProducerRecord<byte[], byte[]> newer(Sender sender, Topic topic) {
    return new Impostor(TestNetwork.ID.value(), sender, TestNetwork.keyOf(sender)).signNewer(topic);
  }
}
