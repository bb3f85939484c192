package network.superblock.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.simulator.ethereum.ExecutionTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A vote 0 names the xT that behaves differently in a block, and none of its neighbours. */
class BlameTest {

  @ParameterizedTest
  @EnumSource(names = {"GRIEFING", "SLOW_IN_BLOCK"})
  void onlyTheOffendersAreBlamed(XtKind offenders) {
    var load =
        new Load(1, new ExecutionTime(20, 4), new ExecutionTime(20, 4), 10)
            .ofSignersWithReputation()
            .offering(offenders, 0.5)
            .offering(XtKind.HOT, 6);

    load.run();

    var blamed =
        load.decisions().stream()
            .flatMap(each ->
                each.decision() instanceof Decision.Abort abort && !abort.isForStalePlan()
                    ? abort.blamed().stream()
                    : Stream.empty());
    assertThat(blamed.map(load.world().users().kinds()::get)).containsOnly(offenders);
  }
}
