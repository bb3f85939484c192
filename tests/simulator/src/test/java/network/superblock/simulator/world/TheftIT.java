package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.superblock.simulator.world.Theft.Outcome;
import network.superblock.simulator.world.Theft.Rule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The evidence for docs/adr/0006-give-up-only-what-fails.md. Each thief has 10 tokens. */
@Tag("acceptance")
class TheftIT {

  private static final long SEED = 1;

  /**
   * Each cell has the thief's gain and the broken honest xTs under one {@link Rule}. A dash stands
   * where that depends on the move at which a block happens to end.
   */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # thief           none  block account state pair  all
          ONE_BUNDLE,       50/0   0/3   0/0     0/1   0/2   0/3
          SEVERAL_BLOCKS,   50/0  50/0   0/0     0/1   0/2   0/3
          SEVERAL_ACCOUNTS, 50/0   0/3  50/0     0/1   0/2   0/3
          THIRD_ROLLUP,     50/0    -   50/0    50/1  50/2   0/3
          MIRROR,           50/0  10/3  10/0    10/1  10/2  10/3
          BOTH_REWIND,     100/0  10/3  10/0    10/1  10/2  10/3
          VANDAL,            0/0   0/3   0/0     0/1   0/2   0/3
          """)
  void eachRuleLetsAThiefThroughOrBreaksEveryLaterXt(Thief thief, String cells) {
    var row = List.of(cells.split(" +", -1)).iterator();
    for (var rule : Rule.values()) {
      var cell = row.next();
      if (!cell.equals("-")) {
        var outcome = new Theft(SEED, thief, rule, Map.of()).run();
        assertThat(outcome.gain() + "/" + outcome.victims()).as("%s", rule).isEqualTo(cell);
      }
    }
  }

  /** The thief and two honest tokens use the limit up, so the last honest xT breaks. */
  @ParameterizedTest
  @EnumSource(
      names = {"BOTH_REWIND", "VANDAL"},
      mode = EnumSource.Mode.EXCLUDE)
  void theLimitOfTheRollupThatRewindsBoundsTheGain(Thief thief) {
    var limits = Map.of(thief.rewinding().getFirst(), 22L);
    assertThat(new Theft(SEED, thief, Rule.NONE, limits).run()).isEqualTo(new Outcome(20, 1));
  }

  @Test
  void theLimitsAddUpIfBothRewind() {
    var theft = new Theft(SEED, Thief.BOTH_REWIND, Rule.NONE, Map.of(A, 22L, B, 22L));
    assertThat(theft.run()).isEqualTo(new Outcome(40, 1));
  }

  @Test
  void thePartnersLimitDoesNotHelp() {
    var theft = new Theft(SEED, Thief.ONE_BUNDLE, Rule.NONE, Map.of(B, 10L));
    assertThat(theft.run()).isEqualTo(new Outcome(50, 0));
  }
}
