package network.superblock.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the two small models of the rules that end an xT without a vote against it. */
@Tag("acceptance")
@Timeout(300)
class DeadlockAndDeadlineTest {

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "Deadlock, Execute Receive NewHead Q11_Report P3_Deadlock",
    "Deadline, P2_Start AcceptCandidate P3_Commit P4_Release AcceptBlockWith",
  })
  void everyHistoryIsSafe(String module, String actions) {
    var result = new Tlc(directory, module).check(module.toLowerCase(Locale.ROOT));

    assertThat(result.violated()).as(result.output()).isEmpty();
    assertThat(result.isComplete()).as(result.output()).isTrue();
    assertThat(actions.split(" ")).allMatch(action -> result.taken(action) > 0);
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource({
    "Deadlock, counts are not compared, TrueDeadlock",
    "Deadlock, only the sums of the counts are compared, TrueDeadlock",
    "Deadlock, a repeated message counts twice, TrueDeadlock",
    "Deadlock, a rollup reports before it has executed, TrueDeadlock",
    "Deadlock, a rollup that has succeeded does not report, NoTimerNeeded",
    "Deadline, only the start is compared with the deadline, InTime",
    "Deadline, only candidate blocks are compared with the deadline, InTime",
    "Deadline, candidate blocks are not compared with the deadline, HasItsPlace",
    "Deadline, verdicts compare the clock with the deadline, HasItsPlace",
  })
  void everyRuleIsNeeded(String module, String fault, String property) {
    var result = new Tlc(directory, module).check(module.toLowerCase(Locale.ROOT), fault);

    assertThat(result.violated()).hasValue(property);
  }
}
