package network.superblock.cli.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import network.superblock.cli.Terminal;
import network.superblock.cli.Terminal.Said;
import network.superblock.cli.command.Exit;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.messages.envelope.EnvelopeHeader;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.testkit.RawTopics;
import network.superblock.testkit.SharedKafka;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

@Tag("acceptance")
class ReplayIT {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final String TOPIC = Topic.SLOT.topicName();

  @TempDir private Path folder;

  private final List<String> log = new ArrayList<>();
  private long offset;

  @Test
  void printsWhatCountsAndWhereItLeads() throws IOException {
    write("first", 1, new LeaderClaim(new Term(1), "first"));
    write("first", 1, opening(1));
    write("second", 2, new LeaderClaim(new Term(2), "second"));
    write("first", 1, seal(1));
    write("second", 2, seal(1));
    write("second", 2, closed(1));
    var said = replay();
    assertThat(said.code()).as(said.err()).isZero();
    assertThat(said.lines())
        .anyMatch(line -> line.startsWith("1 ") && line.endsWith("[Free]"))
        .contains("3  is ignored: wrong term 1 of slot-service/first")
        .anyMatch(line -> line.startsWith("5 ") && line.endsWith("[StartingSlot]"))
        .endsWith("6 records, then StartingSlot");
  }

  @Test
  void beginsAtASlotsStartWhereTheLogIsCutOff() throws IOException {
    offset = 70;
    write("first", 1, seal(8));
    write("first", 1, new LeaderClaim(new Term(1), "first"));
    write("first", 1, seal(8));
    write("first", 1, opening(9));
    var said = replay();
    assertThat(said.code()).as(said.err()).isZero();
    assertThat(said.lines())
        .contains("70  is skipped: no leader has claimed the log yet")
        .contains("72  slot 8 seals no xT  [unknown until a slot starts]")
        .endsWith("4 records, then Free");
  }

  @Test
  void respondsInJson() throws IOException {
    write("first", 1, new LeaderClaim(new Term(1), "first"));
    write("first", 1, opening(1));
    var said = replay("--json");
    var opened = JsonMapper.shared().readTree(said.lines().get(1));
    assertThat(opened.get("state").asString()).isEqualTo("Free");
    assertThat(opened.at("/message/opening/slot").asLong()).isOne();
    assertThat(said.lines()).endsWith("{\"records\":2,\"state\":\"Free\"}");
  }

  @Test
  void goesOnAfterWhatNoReplicaWrote() throws IOException {
    write("first", 1, new LeaderClaim(new Term(1), "first"));
    write(new LogLine(offset, NOW, "nobody", 0, Bytes.fromHex("0x00ff")));
    write("first", 1, opening(1));
    var said = replay();
    assertThat(said.code()).as(said.err()).isZero();
    assertThat(said.lines())
        .contains("1  is ignored: wrong term 0 of nobody")
        .endsWith("3 records, then Free");
  }

  @Test
  void namesTheRecordThatContradictsTheLog() throws IOException {
    contradict();
    var said = replay();
    assertThat(said.code()).isEqualTo(Exit.NO);
    assertThat(said.err()).startsWith("superblock: the log contradicts itself at offset 2: ");
  }

  @Test
  void savesTheWholeTopicOfABrokerAndAppliesIt() throws Exception {
    contradict();
    write("first", 1, seal(3));
    var broker = SharedKafka.topicsOf(ReplayIT.class).bootstrapServers();
    try (var admin = Admin.create(Map.of("bootstrap.servers", broker));
        var raw = new RawTopics(broker)) {
      // The records carry an old time, so Kafka would delete them during the test.
      var topic = new NewTopic(TOPIC, 1, (short) 1).configs(Map.of("retention.ms", "-1"));
      admin.createTopics(List.of(topic)).all().get();
      for (var text : log) {
        raw.write(record(LogLine.parse(text)));
      }
    }
    var copy = folder.resolve("copy");
    var said = Terminal.run("replay", "--kafka", broker, "--save", copy.toString());
    assertThat(said.code()).isEqualTo(Exit.NO);
    assertThat(said.err()).contains("the log contradicts itself at offset 2: ");
    assertThat(copy).hasContent(String.join("\n", log));
    assertThat(folder).isDirectoryNotContaining("glob:**.part");
  }

  private static ProducerRecord<byte[], byte[]> record(LogLine line) {
    var record =
        new ProducerRecord<byte[], byte[]>(
            TOPIC, 0, line.at().toEpochMilli(), null, line.value().toArray());
    record.headers().add(EnvelopeHeader.SENDER.key(), line.sender().getBytes(UTF_8));
    record.headers().add(EnvelopeHeader.TERM.key(), Long.toString(line.term()).getBytes(UTF_8));
    return record;
  }

  @Test
  void saysWhatIsWrongWithAFile() throws IOException {
    log.add("hello");
    var said = replay();
    assertThat(said.code()).isEqualTo(Exit.NO);
    assertThat(said.err().lines())
        .singleElement()
        .asString()
        .endsWith("is not a file from 'replay --save': not a record of the slot topic: hello");
    var both = Terminal.run("replay", "--from", "a", "--save", "b");
    assertThat(both.code()).isEqualTo(Exit.USAGE);
    var missing = Terminal.run("replay", "--from", folder.resolve("missing").toString());
    assertThat(missing.code()).isEqualTo(Exit.NO);
    assertThat(missing.err()).startsWith("superblock: cannot find the file or folder ");
  }

  /** A slot starts before the one before is sealed. */
  private void contradict() {
    write("first", 1, new LeaderClaim(new Term(1), "first"));
    write("first", 1, opening(1));
    write("first", 1, opening(2));
  }

  private static StartSlot opening(long slot) {
    return new StartSlot(
        new SlotOpening(
            new Slot(slot),
            SlotOpening.VERSION,
            Collections.emptySortedMap(),
            new L1BlockRef(1, Hash32.ZERO),
            InputOffsets.NONE,
            Ledger.genesis(Hash32.ZERO)));
  }

  private static RequestSeal seal(long slot) {
    return new RequestSeal(new Slot(slot), List.of());
  }

  private static SlotClosed closed(long slot) {
    return new SlotClosed(
        new Slot(slot), new Outcome.NothingToSettle(), Collections.emptySortedSet());
  }

  private void write(String replica, long term, SlotRecord record) {
    var sender = new Sender.Publisher(Role.SLOT_SERVICE, replica);
    write(new LogLine(offset, NOW, sender.id(), term, MessageCodec.encode(sender, record)));
  }

  private void write(LogLine line) {
    log.add(line.text());
    offset++;
  }

  private Said replay(String... more) throws IOException {
    var file = Files.write(folder.resolve("topic"), log);
    var words = new ArrayList<>(List.of("replay", "--from", file.toString()));
    words.addAll(List.of(more));
    return Terminal.run(words.toArray(String[]::new));
  }
}
