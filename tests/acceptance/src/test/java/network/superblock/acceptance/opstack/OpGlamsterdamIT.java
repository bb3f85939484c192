package network.superblock.acceptance.opstack;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** OP rollups run xTs over a real geth, which activates Glamsterdam meanwhile. */
@WholeNetwork
@Tag("nightly")
@Timeout(900)
class OpGlamsterdamIT {

  private final List<XtId> sent = new ArrayList<>();

  /**
   * A rollup adopts no L1 origin from the future, so the fork must come in real time. If a machine
   * needs longer than that to start the network, it starts another one with a later fork.
   */
  @Test
  void xtsCommitAndFinalizeAcrossTheFork(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path data) {
    for (var lead = Duration.ofMinutes(2); ; lead = lead.multipliedBy(2)) {
      var fork = Instant.now().plus(lead);
      var folder = data.resolve(lead.toString());
      try (var network = OpDevnet.startIn(folder, options -> options.l1OnGeth(fork))) {
        sent.clear();
        if (!minesAnXtAfterTheFork(network)) {
          Await.within(lead.plus(LIMIT)).until(() -> minesAnXtAfterTheFork(network));
          assertFinalAndDerivable(network);
          return;
        }
      }
    }
  }

  private void assertFinalAndDerivable(OpDevnet network) {
    var payee = DevKey.named("paid after Glamsterdam").address();
    network.chain(A).deposit(payee, Wei.of(7), 100_000, Bytes.EMPTY);
    sent.forEach(network::finalized);
    Await.within(LIMIT).until(() -> network.client(A).balance(payee), Wei.of(7)::equals);
    network.assertL1GivesTheSameChain(A);
    OpDevnet.command(0, "doctor --wait 1m --url " + network.devnet().endpoints().console());
  }

  /** Runs an xT, and returns true if the L1 origins of both its blocks have Glamsterdam's rules. */
  private boolean minesAnXtAfterTheFork(OpDevnet network) {
    var xt = network.demos().sign(Demo.PINGPONG, network.nextUser(), A, B);
    sent.add(network.submit(xt));
    var onA = network.awaitMined(xt, A);
    var onB = network.awaitMined(xt, B);
    return hasOriginAfterTheFork(network, A, onA) && hasOriginAfterTheFork(network, B, onB);
  }

  private static boolean hasOriginAfterTheFork(OpDevnet network, ChainId chain, long height) {
    var output =
        network.chain(chain).node().call("optimism_outputAtBlock", "0x%x".formatted(height));
    var origin = output.requiredAt("/blockRef/l1origin/hash");
    return network.l1().call("eth_getBlockByHash", origin, false).hasNonNull("slotNumber");
  }
}
