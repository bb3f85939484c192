package network.superblock.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the model of messages that may change. See docs/protocol.md, "Revised messages". */
@Tag("acceptance")
@Timeout(300)
class RevisedMessagesTest {

  private static final String MODULE = "RevisedMessages";
  private static final String CONFIGURATION = "revised-messages";

  @TempDir private Path directory = Path.of("");

  @Test
  void everyHistoryIsSafeAndTheHotCounterCommits() {
    var result = new Tlc(directory, MODULE).check(CONFIGURATION);

    assertThat(result.violated()).as(result.output()).isEmpty();
    assertThat(result.isComplete()).as(result.output()).isTrue();
    assertThat(List.of("Execute", "Receive", "Report", "ReadRelease", "Invent"))
        .allMatch(action -> result.taken(action) > 0);
    assertThat(List.of("Q3_Vote", "Q4_Refuse", "Q7_NewHead", "P3_Decide", "P4_Release"))
        .allMatch(row -> result.taken(row) > 0);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the leader does not compare digests, Atomic",
    "a commit takes the latest messages, Atomic",
    "the receiver runs before the release, Atomic",
    "messages have no depth, Ordered",
    "the sender does not wait for the report, VotesMatch",
    "the receiver reports before the release, VotesMatch",
    "a message never changes, CounterCommits",
    "the receiver does not withdraw, CounterCommits",
  })
  void everyRuleIsNeeded(String fault, String property) {
    var result = new Tlc(directory, MODULE).check(CONFIGURATION, fault);

    assertThat(result.violated()).hasValue(property);
  }
}
