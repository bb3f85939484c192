package network.superblock.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the model of an xT's deadline. */
@Tag("nightly")
@Timeout(300)
class DeadlineIT {

  @TempDir private Path directory = Path.of("");

  @Test
  void everyHistoryIsSafe() {
    var result = new Tlc(directory, "Deadline").check("deadline");

    assertThat(result.violated()).as(result.output()).isEmpty();
    assertThat(result.isComplete()).as(result.output()).isTrue();
    assertThat("P2_Start AcceptCandidate P3_Commit P4_Release AcceptBlockWith".split(" "))
        .allMatch(action -> result.taken(action) > 0);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "only the start is compared with the deadline, InTime",
    "only candidate blocks are compared with the deadline, InTime",
    "candidate blocks are not compared with the deadline, CommitIsIncludable",
    "verdicts compare the clock with the deadline, CommitIsIncludable",
  })
  void everyRuleIsNeeded(String fault, String property) {
    var result = new Tlc(directory, "Deadline").check("deadline", fault);

    assertThat(result.violated()).hasValue(property);
  }
}
