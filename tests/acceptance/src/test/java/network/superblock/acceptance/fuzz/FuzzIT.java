package network.superblock.acceptance.fuzz;

import static network.superblock.protocol.queue.StatusName.ABORTED;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.tools.attach.VirtualMachine;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.BlockCount;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.acceptance.crash.ProcessDevnet;
import network.superblock.client.XtException;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import network.superblock.testkit.ProcessMemory;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Random programs, as legs, simulations and ordinary transactions, must not harm a rollup. Each
 * service has its own process, because a pause of this JVM's collector would make blocks late.
 */
@WholeNetwork
@Tag("nightly")
class FuzzIT {

  private static final long MIB = 1024 * 1024;

  /**
   * This much gas keeps the client's own work for an ordinary transaction well below a block time.
   * With more, a user can pay for a slow block, as SECURITY.md says.
   */
  private static final int TIMELY_GAS = 3_000_000;

  /** These services read what users send. */
  private static final List<String> SERVICES =
      List.of(
          "sequencer-" + TestDevnet.A,
          "sequencer-" + TestDevnet.B,
          "xt-queue-service",
          "block-store-service");

  private final ProcessDevnet network;

  FuzzIT(ProcessDevnet network) {
    this.network = network;
  }

  /** Repeat a run with {@code -Dfuzz.seed=<seed>}. */
  @Test
  @Timeout(3_600)
  void survivesManyRoundsOfANewSeed() throws Exception {
    var seed = Long.getLong("fuzz.seed", new Random().nextLong());
    var rounds = 500;
    var mostGas = 8_000_000;
    assumeTrue(Geth.isInstalled(), "geth is missing: CONTRIBUTING.md says how to build it");
    System.out.println("fuzzing with the seed " + seed);
    var fuzzer = new Fuzzer(network, seed, rounds);
    var signers = fuzzer.trustedKeys(rounds);
    var sequencers = network.devnet().endpoints().sequencers().values();
    var services = SERVICES.stream().map(network::process).toList();
    var heapBefore = liveHeap(services);
    var alarmsBefore = alarmsOf(sequencers);
    var blocks = sequencers.stream().map(BlockCount::start).toList();

    var ordinary = new ArrayList<Fuzzer.Sent>();
    var ends = new TreeMap<StatusName, Integer>();
    for (var signer : signers) {
      ordinary.add(fuzzer.sendOrdinary(TIMELY_GAS));
      if (ordinary.size() % 10 == 1) {
        fuzzer.sendBlob();
      }
      ends.merge(outcome(fuzzer.sendXt(signer, mostGas)), 1, Integer::sum);
    }

    System.out.println("the xTs ended as " + ends);
    assertThat(ends).as("a fuzzer must reach both ends").containsOnlyKeys(ABORTED, INCLUDED);
    ordinary.forEach(this::awaitBlockOf);
    includeAnHonestXt();
    blocks.forEach(BlockCount::assertOnTime);

    // Full blocks of heavy programs may be late, but must do no other harm.
    var heavy = Stream.generate(() -> fuzzer.sendOrdinary(mostGas)).limit(rounds / 2).toList();
    heavy.forEach(this::awaitBlockOf);
    includeAnHonestXt();
    assertThat(alarmsOf(sequencers)).isNotEmpty().isEqualTo(alarmsBefore);
    assertThat(services)
        .as("services that never ran out of memory")
        .allMatch(ProcessHandle::isAlive);
    assertThat(liveHeap(services) - heapBefore).as("growth of the heaps").isLessThan(200 * MIB);
    assertThat(peakMemoryOfClients()).isNotEmpty().allMatch(peak -> peak < 1_024 * MIB);
  }

  private void includeAnHonestXt() {
    network.waitFor(network.submit(network.sign(Demo.PINGPONG, Accounts.user(0))), INCLUDED);
  }

  private void awaitBlockOf(Fuzzer.Sent sent) {
    Await.within(TestDevnet.LIMIT)
        .until(() -> network.demos().rollup(sent.chain()).blockOf(sent.hash()).isPresent());
  }

  /** Waits until a block of each rollup holds the xT, or it has ended without a commit. */
  private StatusName outcome(XtId xt) {
    try {
      network.waitFor(xt, INCLUDED);
      return INCLUDED;
    } catch (XtException.Ended e) {
      return e.report().status();
    }
  }

  /** Lists the counters of alarms. A replaced or rejected block is an alarm too. */
  private static List<String> alarmsOf(Collection<URI> sequencers) {
    return sequencers.stream()
        .flatMap(at -> new RunningService(at).prometheus().lines())
        .filter(line -> line.startsWith("superblock_sequencer_alarms_total"))
        .toList();
  }

  /** Collects the garbage of these JVMs, and returns the bytes that remain in all. */
  @SuppressWarnings("BanJNDI") // The address comes from a JVM that this test has started.
  private static long liveHeap(List<ProcessHandle> jvms) throws Exception {
    var bytes = 0L;
    for (var process : jvms) {
      var jvm = VirtualMachine.attach(Long.toString(process.pid()));
      try (var jmx =
          JMXConnectorFactory.connect(new JMXServiceURL(jvm.startLocalManagementAgent()))) {
        var memory =
            ManagementFactory.getPlatformMXBean(jmx.getMBeanServerConnection(), MemoryMXBean.class);
        memory.gc();
        bytes += memory.getHeapMemoryUsage().getUsed();
      } finally {
        jvm.detach();
      }
    }
    return bytes;
  }

  private List<Long> peakMemoryOfClients() {
    return ProcessHandle.current()
        .descendants()
        .filter(process ->
            process.info().commandLine().orElse("").contains("--datadir=" + network.data()))
        .map(ProcessMemory::peakOf)
        .toList();
  }
}
