package network.superblock.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the models of planned messages. */
@Tag("nightly")
@Timeout(300)
class PlannedCommitIT {

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "PlannedMessages, Find Vote Commit",
    "PlannedBundles, PlanBatch PlanThrottled SoloSimulation Vote Change NewAttributes Commit OfferPrefix",
    "Reputation, LowPriorityLeavesPlan PrefixCommits PrefixEnds ThrottledCommits ThrottledFails ThrottledEnds",
  })
  void everyHistoryIsSafe(String module, String actions) {
    var result = new Tlc(directory, module).check(configurationOf(module));

    assertThat(result.violated()).as(result.output()).isEmpty();
    assertThat(result.isComplete()).as(result.output()).isTrue();
    assertThat(actions.split(" ")).allMatch(action -> result.taken(action) > 0);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "PlannedMessages, MaxSteps = 2",
    "PlannedBundles, Count = 3",
    "PlannedBundles, MaxChanges = 3; MaxErrors = 1",
    "Reputation, MaxPaid = 12",
  })
  void everyLongerHistoryIsSafe(String module, String bounds) {
    var result = check(module, "none", bounds.split("; "));

    assertThat(result.violated()).as(result.output()).isEmpty();
    assertThat(result.isComplete()).as(result.output()).isTrue();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a message may come from a chain outside the xT, NothingForgedRuns",
    "the order is not checked, WrittenBeforeRead",
  })
  void everyCheckOfAPlanIsNeeded(String fault, String property) {
    assertThat(check("PlannedMessages", fault).violated()).hasValue(property);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a message may come from its receiver, NothingForgedRuns",
    "writes are not compared with the plan, SourceRefuses",
    "reads are not compared with the plan, SameMessages",
    "the order is checked for each peer alone, WrittenBeforeRead",
    "all events must come in the order of the plan, TruePlanPasses",
    "reads from different peers must come in the order of the plan, TruePlanPasses",
    "votes do not sign the plan, WrittenBeforeRead",
    "votes sign the messages without their order, WrittenBeforeRead",
    "votes sign the plan of each pair, WrittenBeforeRead",
  })
  void everyOtherCheckOfAPlanIsNeeded(String fault, String property) {
    everyCheckOfAPlanIsNeeded(fault, property);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a sequencer trusts the plan, MaxErrors = 0, OwnDecision",
    "an xT aborts in its batch, MaxErrors = 0, OwnDecision",
    "a solo simulation simulates the draft, MaxErrors = 0, OwnDecision",
    "a solo simulation leaves out the draft, MaxErrors = 0, OwnDecision",
    "the first vote 0 sets the prefix, MaxErrors = 0, PrefixCommits",
    "the xTs behind the first keep their messages, MaxErrors = 0, PrefixCommits",
    "a stale plan makes a throttled xT, MaxErrors = 0, StaleIsFree",
    "a vote names only its parent, MaxErrors = 0, StaleIsFree",
    "the xT that leaves a fresh plan is at fault, MaxErrors = 0, OnlyLiarsPay",
    "a throttled xT runs behind a draft, MaxErrors = 0, OnlyLiarsPay",
    "a throttled xT is at fault on a stale plan, MaxErrors = 1, OnlyLiarsPay",
  })
  void everyRuleForBundlesIsNeeded(String fault, String bound, String property) {
    assertThat(check("PlannedBundles", fault, bound).violated()).hasValue(property);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an xT reserves no reputation, WasteIsPaid",
    "a fault costs no reputation, WasteIsPaid",
    "a throttled xT may expire for free, WasteIsPaid",
    "an xT of the prefix may expire for free, WasteIsPaid",
    "the back-off counts only the gas of the low-priority lane, FixedShare",
    "a throttled xT does not wait for the low-priority lane, FixedShare",
  })
  void everyRuleForReputationIsNeeded(String fault, String property) {
    assertThat(check("Reputation", fault).violated()).hasValue(property);
  }

  /** The last row shows that an attacker wastes a whole bundle for each small xT that it pays. */
  @ParameterizedTest(name = "{0}: {3}")
  @CsvSource({
    "PlannedMessages, a leg looks at its response before it asks, MaxSteps = 0, WrittenBeforeRead",
    "PlannedBundles, the planning node errs about a throttled xT, MaxErrors = 2, OnlyLiarsPay",
    "Reputation, a victim expires while the low-priority lane is out, MaxPaid = 5, VictimIsFree",
    "Reputation, none, Factor = 3, WasteIsPaid",
  })
  void noRulePreventsTheseHistories(String module, String fault, String bound, String property) {
    assertThat(check(module, fault, bound).violated()).hasValue(property);
  }

  private Tlc.Result check(String module, String fault, String... bounds) {
    return new Tlc(directory, module).check(configurationOf(module), fault, bounds);
  }

  private static String configurationOf(String module) {
    return module.replaceAll("(?<=.)([A-Z])", "-$1").toLowerCase(Locale.ROOT);
  }
}
