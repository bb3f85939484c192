package network.superblock.cli.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import network.superblock.cli.SuperblockCli;
import network.superblock.cli.Terminal;
import network.superblock.cli.command.Exit;
import network.superblock.embedded.Port;
import network.superblock.embedded.TcpProxy;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.testkit.RawTopics;
import network.superblock.testkit.SharedKafka;
import network.superblock.testkit.TestNetwork;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

@Timeout(240)
@Tag("acceptance")
class TailIT {

  private static final XtId XT = XtId.fromHex("0x" + "ab".repeat(32));
  private static final Sender PUBLISHER = new Sender.Publisher(Role.SLOT_SERVICE, "slot-1");
  private static final Sender SEQUENCER = new Sender.Sequencer(new ChainId(77777));

  private static final ProtocolMessage CLAIM = new LeaderClaim(new Term(3), "slot-1");
  private static final ProtocolMessage DECIDED =
      new Decided(instance(7), List.of(XT), new Decision.Commit(Collections.emptySortedMap()));
  private static final ProtocolMessage VOTE =
      new Vote(
          instance(8),
          XT,
          new ChainId(77777),
          VoteNumber.NONE.next(),
          new Ballot.Abort(new VoteRefusal(VoteRefusal.Cause.NODE_UNAVAILABLE, "away")));

  private static String broker = "";
  private static String topic = "";
  private static RawTopics raw;

  @BeforeAll
  static void writeWhatIsRead() {
    var topics = SharedKafka.topicsOf(TailIT.class);
    broker = topics.bootstrapServers();
    topic = topics.create("records", 1);
    raw = new RawTopics(broker);
    raw.write(record(Topic.SLOT, PUBLISHER, CLAIM));
    raw.write(record(Topic.SLOT, PUBLISHER, DECIDED));
    raw.write(record(Topic.VOTE, SEQUENCER, VOTE));
    var whole = record(Topic.VOTE, SEQUENCER, VOTE);
    var cut = Arrays.copyOf(whole.value(), whole.value().length / 2);
    raw.write(new ProducerRecord<>(topic, null, whole.key(), cut));
  }

  @AfterAll
  static void close() {
    raw.close();
  }

  @Test
  void showsALineForEachRecordAndWhatCannotBeRead() {
    var said = tail();
    assertThat(said.lines()).hasSize(4);
    assertThat(said.lines().get(0)).contains("0:0  slot-service/slot-1  slot-1 leads, term 3");
    assertThat(said.lines().get(1)).contains("slot 7   xT 0xabababab commits");
    assertThat(said.lines().get(2))
        .contains("sequencer/77777  slot 8   xT 0xabababab 77777 votes against");
    assertThat(said.lines().get(3)).contains("nobody  unreadable record of").contains("bytes:");
  }

  @Test
  void showsWhatWasAskedForAlone() {
    assertThat(tail("--type", "decided").lines()).singleElement().asString().contains("commits");
    assertThat(tail("--slot", "8").lines()).singleElement().asString().contains("votes");
    assertThat(tail("--chain", "77777", "--type", "vote").lines()).hasSize(1);
    assertThat(tail("--key", "77777").lines()).hasSize(2);
    assertThat(tail("--from", "1", "--limit", "1").lines())
        .singleElement()
        .asString()
        .contains("commits");
    assertThat(tail("--from", "end").lines()).isEmpty();
    assertThat(tail("--from", "2020-01-01T00:00:00Z").lines()).hasSize(4);
    assertThat(tail("--from", "2999-01-01T00:00:00Z").lines()).isEmpty();
  }

  @Test
  void showsJsonForTools() {
    var vote = JsonMapper.shared().readTree(tail("--json", "--type", "vote").lines().getFirst());
    assertThat(vote.at("/message/instance/slot").asInt()).isEqualTo(8);
    assertThat(vote.at("/message/from").asInt()).isEqualTo(77777);
    assertThat(vote.at("/message/ballot/kind").asString()).isEqualTo("Abort");
    assertThat(vote.at("/sbcp-sender").asString()).isEqualTo("sequencer/77777");
    var cut = JsonMapper.shared().readTree(tail("--json").lines().getLast());
    assertThat(cut.get("unreadable").asString()).isNotEmpty();
  }

  @Test
  void followsWhatIsWritten() {
    var followed = SharedKafka.topicsOf(TailIT.class).create("followed", 1);
    var out = new StringWriter();
    var line = SuperblockCli.commandLine().setOut(new PrintWriter(out, true));
    var code =
        new FutureTask<>(
            () -> line.execute("tail", followed, "--kafka", broker, "-f", "--limit", "2"));
    Thread.ofPlatform().daemon().start(code);
    var claim =
        new ProducerRecord<byte[], byte[]>(followed, record(Topic.SLOT, PUBLISHER, CLAIM).value());
    raw.write(claim);
    // The second record comes after the command has reached the end of the topic.
    Awaitility.await().atMost(TestNetwork.TIMEOUT).until(() -> out.toString().endsWith("\n"));
    raw.write(claim);
    assertThat(code).succeedsWithin(TestNetwork.TIMEOUT).isEqualTo(0);
    assertThat(out.toString().lines()).hasSize(2);
  }

  @Test
  void saysWhatIsWrong() {
    var unknown = Terminal.run("tail", "nowhere", "--kafka", broker);
    assertThat(unknown.code()).isEqualTo(Exit.NO);
    assertThat(unknown.err()).contains("there is no topic 'nowhere'").contains(topic);
    var time = Terminal.run("tail", topic, "--kafka", broker, "--from", "yesterday");
    assertThat(time.code()).isEqualTo(Exit.USAGE);
    assertThat(time.err()).contains("--from yesterday: write 'beginning'");
    var type = Terminal.run("tail", topic, "--kafka", broker, "--type", "letter");
    assertThat(type.code()).isEqualTo(Exit.USAGE);
    assertThat(type.err()).contains("choose one of xt_request, vote");
  }

  @Test
  void saysThatNoBrokerResponds() {
    var said = Terminal.run("tail", "slot", "--kafka", "127.0.0.1:" + Port.findFree().number());
    assertThat(said.code()).isEqualTo(Exit.UNREACHABLE);
    assertThat(said.err()).contains("no Kafka broker responds at 127.0.0.1");
  }

  @Test
  void waitsForABrokerThatTakesTenSeconds() {
    try (var proxy = TcpProxy.to(Port.fixed(Utils.getPort(broker)))) {
      proxy.partition();
      CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS).execute(proxy::heal);

      assertThat(Terminal.run("tail", topic, "--kafka", "127.0.0.1:" + proxy.port()).lines())
          .hasSize(4);
    }
  }

  @Test
  void logsInAsTheConfigurationSays(@TempDir Path directory) throws IOException {
    var file = directory.resolve("client.properties");
    Files.writeString(file, "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-512\n");
    var without = Terminal.run("tail", topic, "--kafka", broker, "--kafka-config", file.toString());
    assertThat(without.code()).isEqualTo(Exit.UNREACHABLE);
    assertThat(without.err()).contains("JAAS").hasLineCount(1);
    Files.writeString(file, "security.protocol=PLAINTEXT\n");
    assertThat(tail("--kafka-config", file.toString()).lines()).hasSize(4);
    var missing = Terminal.run("tail", topic, "--kafka", broker, "--kafka-config", "/nowhere");
    assertThat(missing.err()).contains("/nowhere: there is no such file");
  }

  @Test
  void formatsForKafkasConsoleConsumer() {
    var records = raw.read(topic);
    var formatter = new ReadableRecords();
    var out = new ByteArrayOutputStream();
    try (formatter;
        var print = new PrintStream(out, true, UTF_8)) {
      formatter.configure(Map.of());
      records.forEach(record -> formatter.writeTo(record, print));
      formatter.configure(Map.of("json", "true"));
      formatter.writeTo(records.getFirst(), print);
    }
    assertThat(out.toString(UTF_8).lines()).hasSize(5);
    assertThat(out.toString(UTF_8)).contains("leads, term 3").contains("\"term\":3");
  }

  private static InstanceId instance(long slot) {
    return new InstanceId(new Slot(slot), new SequenceNumber(0));
  }

  private static Terminal.Said tail(String... options) {
    var words = new String[options.length + 4];
    System.arraycopy(new String[] {"tail", topic, "--kafka", broker}, 0, words, 0, 4);
    System.arraycopy(options, 0, words, 4, options.length);
    var said = Terminal.run(words);
    assertThat(said.code()).as(said.err()).isZero();
    return said;
  }

  private static ProducerRecord<byte[], byte[]> record(
      Topic as, Sender sender, ProtocolMessage message) {
    var signer =
        new EnvelopeSigner(new NetworkId("test"), sender, SigningKey.generate(new SecureRandom()));
    var signed =
        as == Topic.SLOT ? signer.sign(as, new Term(3), message) : signer.sign(as, message);
    var key = signed.key().isEmpty() ? null : signed.key().toArray();
    var record = new ProducerRecord<>(topic, null, key, signed.value().toArray());
    signed.headers().forEach(h -> record.headers().add(h.key(), h.value().toArray()));
    return record;
  }
}
