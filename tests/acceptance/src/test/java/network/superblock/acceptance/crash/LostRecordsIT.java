package network.superblock.acceptance.crash;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.BlockCount;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.cli.SuperblockCli;
import network.superblock.cli.kafka.Broker;
import network.superblock.cli.kafka.LogLine;
import network.superblock.cli.kafka.SlotTopic;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.Endpoints;
import network.superblock.embedded.DataDirectory;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kafka comes back with a slot topic that lacks its last records, as an old disk holds it. */
@WholeNetwork
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("nightly")
class LostRecordsIT {

  /** Longer than the publisher waits for an acknowledgement. */
  private static final Duration OUTAGE = Duration.ofSeconds(7);

  private final ProcessDevnet network;
  private final List<BlockCount> blocks;
  private final Endpoints at;

  LostRecordsIT(ProcessDevnet network) {
    this.network = network;
    this.blocks = network.countBlocks(A, B);
    this.at = network.devnet().endpoints();
  }

  @AfterEach
  void noBlockWasLate() {
    blocks.forEach(BlockCount::assertOnTime);
  }

  @Test
  void recordsThatWereLostInAnOutageAreRestored(@TempDir Path old) throws IOException {
    var heads = loseRecords(old, OUTAGE);
    var xt = submitInVain();

    assertThat(startedXts()).as("xTs that start on a log that lacks records").doesNotContain(xt);
    repairs(heads, "restore-log");
    network.finalized(xt);
  }

  /** The publisher may write once before it notices, and that may be a StartSC. */
  @Test
  void aTopicThatCameBackAtOnceIsRebuilt(@TempDir Path old) {
    var heads = loseRecords(old, Duration.ZERO);
    var xt = submitInVain();

    repairs(heads, "restore-log", "--rebuild");
    network.finalized(xt);
  }

  /** Loses the records of a committed xT, and returns the rollups' heads before the loss. */
  private Map<NodeClient, BlockRef> loseRecords(Path old, Duration outage) {
    network
        .devnet()
        .infrastructure()
        .ownStores()
        .withoutKafka(() -> copy(network.slotTopic(), old));
    network.commitAnXt();
    var heads = heads();
    // Nothing restores a record that Kafka loses before it is copied, so the publisher writes none.
    var publisher =
        List.of(
            network.process(ProcessDevnet.FIRST_REPLICA),
            network.process(ProcessDevnet.SECOND_REPLICA));
    network.signal("STOP", publisher);
    try {
      await().atMost(TestDevnet.LIMIT).until(this::isAllCopied);
      network
          .devnet()
          .infrastructure()
          .ownStores()
          .withoutKafka(() -> {
            network.signal("CONT", publisher);
            DataDirectory.delete(network.slotTopic());
            copy(old, network.slotTopic());
            TestDevnet.sleep(outage);
          });
    } finally {
      network.signal("CONT", publisher);
    }
    return heads;
  }

  private boolean isAllCopied() throws IOException {
    var last = slotTopic().getLast().offset();
    return network.clientOf("block-store-service").blocks().slotLog().next() > last;
  }

  /** Submits an xT, which does not commit while the rollups make blocks. */
  private XtId submitInVain() {
    var made = network.countBlocks(A, B);
    var xt = network.submitPingPong().id();
    for (var rollup : made) {
      Await.within(TestDevnet.LIMIT).alias("blocks go on").until(() -> rollup.blocks() > 5);
    }
    assertThat(network.hasBeen(xt, "COMMITTED"))
        .as("an xT commits on a log that lacks records")
        .isFalse();
    return xt;
  }

  /** The alert's gauge and the doctor name the loss until the command has repaired it. */
  private void repairs(Map<NodeClient, BlockRef> heads, String... command) {
    await().atMost(TestDevnet.LIMIT).until(() -> lostRecordsGauge() > 0);
    RecordedMetrics.assertRaises("SlotTopicLostRecords", at.blockStoreService());
    assertThat(doctor())
        .contains("BAD  sbcp.slot has lost its last", "then run superblock restore-log");

    assertThat(superblock(command)).contains("restored up to offset");

    assertThat(doctor()).contains("ok   sbcp.slot has lost nothing");
    await().atMost(TestDevnet.LIMIT).until(() -> lostRecordsGauge() == 0);
    network.commitAnXt();
    heads.forEach((rollup, head) ->
        assertThat(rollup.blockAt(head.number().value()))
            .as("a block that was there before")
            .isEqualTo(head));
    var _ = Audit.of(network);
  }

  private double lostRecordsGauge() {
    var metrics = new RunningService(at.blockStoreService()).prometheus();
    var line = Pattern.compile("(?m)^superblock_slot_records_lost.* (\\S+)$").matcher(metrics);
    return Double.parseDouble(line.results().findFirst().orElseThrow().group(1));
  }

  private List<XtId> startedXts() throws IOException {
    var started = new ArrayList<XtId>();
    for (var line : slotTopic()) {
      if (MessageCodec.decode(line.value()) instanceof Decoding.Decoded(_, StartSc start)) {
        start.bundle().xts().forEach(xt -> started.add(xt.id()));
      }
    }
    return started;
  }

  private List<LogLine> slotTopic() throws IOException {
    var lines = new ArrayList<LogLine>();
    SlotTopic.read(new Broker(at.kafka(), Map.of()), lines::add);
    return lines;
  }

  private String doctor() {
    return superblock("doctor", "--verbose", "--l1=" + at.l1());
  }

  /** Runs a command against the network, and returns what it prints. */
  private String superblock(String... command) {
    var line = new ArrayList<>(List.of(command));
    line.addAll(List.of("--url=" + at.console(), "--kafka=" + at.kafka()));
    var out = new StringWriter();
    SuperblockCli.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(out))
        .execute(line.toArray(String[]::new));
    return out.toString();
  }

  /** The last blocks that hold what was decided in the lost records. */
  private Map<NodeClient, BlockRef> heads() {
    var heads = new HashMap<NodeClient, BlockRef>();
    for (var chain : network.devnet().endpoints().sequencers().keySet()) {
      var rollup = network.demos().rollup(chain);
      heads.put(rollup, rollup.blockAt(rollup.height()));
    }
    return heads;
  }

  private static void copy(Path from, Path to) {
    try (var files = Files.list(from)) {
      Files.createDirectories(to);
      for (var file : files.toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
