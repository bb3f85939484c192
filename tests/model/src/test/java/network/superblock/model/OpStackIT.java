package network.superblock.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the rules for OP Stack rollups, and shows for each rule what goes wrong without it. */
@Tag("nightly")
@Timeout(1800)
class OpStackIT {

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "op-hold, OpRollup, Hold Recover Bypass GiveUp",
    "op-rewind, OpRollup, Rewind DeriveAgain GiveUp EndOfRestore",
    "op-finality, OpRollup, Rewind DeriveAgain Recover Finalize ReadFinalized",
    "op-restarts, OpRestarts, Claim Vote ReadResponse Close MakeBlock DropBlock MoveLead Restart Replace",
    "suspended-pairs, SuspendedPairs, Break Reset Rewind Cut Resume",
  })
  void everyHistoryIsSafe(String configuration, String module, String actions) {
    var result = new Tlc(directory, module).check(configuration);

    assertThat(result.violated()).as(result.output()).isEmpty();
    assertThat(result.isComplete()).as(result.output()).isTrue();
    assertThat(actions.split(" ")).allMatch(action -> result.taken(action) > 0);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the block is not held, op-hold, HoldingBreaksNothing",
    "a decision for an earlier parent is ignored, op-rewind, NothingForgotten",
    "finality goes by block number, op-finality, FinalStays",
    "a broken xT suspends no pair, suspended-pairs, RootsAgree",
  })
  void everyPromiseNeedsItsRule(String fault, String configuration, String property) {
    var module = configuration.startsWith("op-") ? "OpRollup" : "SuspendedPairs";
    var result = new Tlc(directory, module).check(configuration, fault);

    assertThat(result.violated()).hasValue(property);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a reset suspends no pair",
    "a rollup that owes an xT is not left out",
    "a pair resumes while an xT is owed",
    "a pair resumes before its resets settle",
  })
  void settlementWouldStopWithoutEachRule(String fault) {
    var result = new Tlc(directory, "SuspendedPairs").check("suspended-pairs", fault);

    assertThat(result.violated()).hasValue("RootsAgree");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a block must hold what was committed on its parent, op-hold, MaxXts = 1, FollowsOpNode",
    "a block with a broken xT is rejected, op-rewind, MaxXts = 1, FollowsOpNode",
    "xTs are restored in any order, op-rewind, MaxExpiries = 0, EachXtOnce",
    "the mempool is let in while legs are lost, op-rewind, MaxExpiries = 0, NoNeedlessBreak",
    "one unrepeatable xT breaks those behind it, op-rewind, MaxExpiries = 0, NoNeedlessBreak",
    "legs are kept only until they are accepted, op-finality, MaxFinal = 0, NothingForgotten",
    "a restart does not look for a rewind, op-finality, MaxFinal = 0, FollowsOpNode",
    "a report below the floor drops nothing, op-finality, MaxRewinds = 2, FollowsOpNode",
  })
  void everyOtherRuleIsNeeded(String fault, String configuration, String bound, String property) {
    var result = new Tlc(directory, "OpRollup").check(configuration, fault, bound);

    assertThat(result.violated()).hasValue(property);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a vote leaves the note closed, NoRestartBreaks",
    "a new leader votes on its first block, NoRestartBreaks",
    "the client's block is not checked, NoCallFromMempool",
    "the deposits are no fallback, AlwaysABlock",
    "the block after a fallback takes an xT, CapacityForUsers",
  })
  void greedyUsersWinWithoutTheRule(String fault, String property) {
    var result = new Tlc(directory, "OpRestarts").check("op-restarts", fault);

    assertThat(result.violated()).hasValue(property);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the response closes the note, NoRestartBreaks",
    "a lost note counts as closed, NoRestartBreaks",
    "a closed note names no block, NoRestartBreaks",
    "a derived block leaves the note closed, NoRestartBreaks",
    "an earlier vote needs no response, NoRestartBreaks",
    "another's claim delays no vote, NoRestartBreaks",
    "a former leader trusts its claim, NoRestartBreaks",
    "the candidate is no fallback, NoRestartBreaks",
    "the users' block is not low-gas, CapacityForUsers",
  })
  void greedyUsersWinWithoutEachOtherRule(String fault, String property) {
    greedyUsersWinWithoutTheRule(fault, property);
  }

  /** docs/concepts/guarantees.md lists this event under "What can still break an xT". */
  @Test
  void greedyUsersWinIfAMemberLosesTheLeadWithTwoBlocksInARow() {
    var result = new Tlc(directory, "OpRestarts").check("op-restarts", "none", "MaxDropped = 2");

    assertThat(result.violated()).hasValue("NoRestartBreaks");
  }
}
