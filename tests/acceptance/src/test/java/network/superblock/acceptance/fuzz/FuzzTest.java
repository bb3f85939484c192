package network.superblock.acceptance.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.BlockCount;
import network.superblock.acceptance.Queue;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.protocol.XtId;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Random programs, as legs, simulations and ordinary transactions, must not harm a rollup. */
@WholeNetwork
class FuzzTest {

  private static final long MIB = 1024 * 1024;

  @TempDir private Path data;

  /** The gas keeps the client's own work for an ordinary transaction well below a block time. */
  @Test
  @Timeout(400)
  void survivesFortyRounds() throws IOException {
    fuzz(27, 40, 3_000_000);
  }

  /** Repeat a run with {@code -Dfuzz.seed=<seed>}. */
  @Test
  @Tag("nightly")
  @Timeout(3_600)
  void survivesManyRoundsOfANewSeed() throws IOException {
    fuzz(Long.getLong("fuzz.seed", new Random().nextLong()), 500, 8_000_000);
  }

  private void fuzz(long seed, int rounds, int mostGas) throws IOException {
    assumeTrue(Geth.isInstalled(), "geth is missing: CONTRIBUTING.md says how to build it");
    System.out.println("fuzzing with the seed " + seed);
    try (var network = TestDevnet.start(data, RollupClient.GETH)) {
      var fuzzer = new Fuzzer(network, seed, rounds, mostGas);
      var signers = fuzzer.trustedKeys(rounds);
      var sequencers = network.devnet().endpoints().sequencers().values();
      var blocks = sequencers.stream().map(BlockCount::start).toList();
      var heapBefore = usedHeap();

      var ordinary = new ArrayList<Fuzzer.Sent>();
      var ends = new TreeMap<String, Integer>();
      for (var signer : signers) {
        ordinary.add(fuzzer.sendOrdinary());
        if (ordinary.size() % 10 == 1) {
          fuzzer.sendBlob();
        }
        ends.merge(outcome(network.queue(), fuzzer.sendXt(signer)), 1, Integer::sum);
      }

      System.out.println("the xTs ended as " + ends);
      assertThat(ends).as("a fuzzer must reach both ends").containsOnlyKeys("ABORTED", "INCLUDED");
      for (var sent : ordinary) {
        Await.within(TestDevnet.LIMIT)
            .until(() -> network.demos().rollup(sent.chain()).blockOf(sent.hash()).isPresent());
      }
      var honest = network.queue().submit(network.sign(Demo.PINGPONG, Accounts.user(0)));
      assertThat(outcome(network.queue(), honest)).isEqualTo("INCLUDED");
      blocks.forEach(BlockCount::assertOnTime);
      for (var sequencer : sequencers) {
        var metrics = new RunningService(sequencer).get("/actuator/prometheus").body().lines();
        // A replaced or rejected block is an alarm too.
        assertThat(metrics.filter(line -> line.startsWith("superblock_sequencer_alarms_total")))
            .isNotEmpty()
            .allMatch(line -> line.endsWith(" 0.0"));
      }
      assertThat(usedHeap() - heapBefore).as("growth of the heap").isLessThan(200 * MIB);
      assertThat(peakMemoryOfClients()).isNotEmpty().allMatch(peak -> peak < 1_024 * MIB);
    }
  }

  /** Waits until a block of each rollup holds the xT, or it has ended without a commit. */
  private static String outcome(Queue queue, XtId xt) {
    var report =
        Await.within(TestDevnet.LIMIT)
            .until(
                () -> queue.report(xt),
                it -> it.get("final").asBoolean() || Queue.namesOf(it).contains("INCLUDED"));
    return Queue.namesOf(report).contains("INCLUDED")
        ? "INCLUDED"
        : report.get("status").asString();
  }

  private static long usedHeap() {
    var memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    return memory.getHeapMemoryUsage().getUsed();
  }

  private List<Long> peakMemoryOfClients() throws IOException {
    var peaks = new ArrayList<Long>();
    for (var process : ProcessHandle.current().descendants().toList()) {
      if (process.info().commandLine().orElse("").contains("--datadir=" + data)) {
        var status = Files.readString(Path.of("/proc/" + process.pid() + "/status"));
        peaks.add(1024 * Long.parseLong(status.replaceFirst("(?s).*VmHWM:\\s*(\\d+).*", "$1")));
      }
    }
    return peaks;
  }
}
