package network.superblock.sequencer;

import static java.util.Objects.requireNonNull;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.OVER_BUDGET;
import static network.superblock.sequencer.TestRollup.ALICE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.testkit.ProcessMemory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("acceptance")
class HostileLegsOnGethIT extends HostileLegsContract {

  private static final int ADD_POINTS = 6;

  @Override
  TestRollup start() {
    return TestRollup.onGeth(71_272);
  }

  /** Only the tracer sees calls of precompiles. Unbounded, it would copy 3 GB for this leg. */
  @Test
  void theTracerGivesUpOnLargeInputsToAPrecompile() {
    var bomb = legs.program().calls(ADD_POINTS, 6_000, 500_000).tryRead(1);

    assertRefused(legs.simulateSolo(NOTHING, bomb), OVER_BUDGET);
  }

  /** Geth's {@code callTracer} would copy 3 GB for this leg. */
  @Test
  void largeInputsDoNotFillTheClientsMemory() {
    var bomb = legs.program().calls(EMPTY_ACCOUNT, 6_000, 500_000).revert();

    assertRefused(legs.simulateSolo(NOTHING, bomb), OVER_BUDGET);
    assertRefused(legs.trial(legs.sign(ALICE, bomb), NOTHING), EXECUTION_FAILED);

    assertThat(ProcessMemory.peakOf(rollup.process().handle())).isLessThan(500L << 20);
  }

  @Test
  void simulationsAndTrialsOverTheBudgetLeaveNothingOnDisk() throws IOException {
    var before = bytesOnDisk();

    for (var i = 0; i < 20; i++) {
      var leg = legs.sign(ALICE, legs.program().fill(110 + i));
      assertThat(legs.simulate(leg).result()).isInstanceOf(SimulationResult.Succeeded.class);
      var heavy = legs.sign(ALICE, legs.program().fill(150 + i));
      assertRefused(legs.trial(heavy, NOTHING), OVER_BUDGET);
    }

    assertThat(bytesOnDisk() - before).isLessThan(50_000);
  }

  private long bytesOnDisk() throws IOException {
    var secret =
        (Path) requireNonNull(rollup.settings().get("superblock.sequencer.jwt-secret-file"));
    try (var files = Files.walk(requireNonNull(secret.getParent()))) {
      return files
          .filter(file -> file.toString().contains("chaindata"))
          .mapToLong(file -> file.toFile().length())
          .reduce(Long::sum)
          .orElseThrow();
    }
  }
}
