package network.superblock.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks docs/spec/termination.md, and shows for each rule what goes wrong without it. */
@Tag("nightly")
@Timeout(1800)
class TerminationIT {

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "pair",
        "restarts",
        "two-instances",
        "mixed",
        "conductor",
        "old-partner",
        "publisher-dies",
        "publisher-dies-standalone",
        "partner-dies",
        "converges",
        "liar",
        "three"
      })
  void everyHistoryKeepsThePromises(String configuration) {
    var result = tlc().check("termination-" + configuration);

    assertThat(result.isComplete()).as(result.output()).isTrue();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the leader commits at once, pair, DecidedIsFinal",
    "the timer aborts a pre-commit, pair, Atomic",
    "the timer aborts a pre-commit, two-instances, NoXtTwice",
    "a pre-committed vote is released, pair, Atomic",
    "the leader does not check the promise, liar, LiarsNeedAnOutage",
    "a promise does not bind, pair, Atomic",
    "promises alone abort, pair, Atomic",
    "an ack follows a pre-abort, pair, Atomic",
    "a pre-abort follows an ack, pair, Atomic",
    "a pre-abort is not stored, restarts, Atomic",
    "a new process promises, restarts, Atomic",
    "a new process acts on a pre-commit, restarts, Atomic",
    "a new process votes in an inherited instance, restarts, Atomic",
    "a later instance erases a commit, two-instances, Atomic",
    "a promise needs no StartSC, liar, LiarsNeedAnOutage",
    "a partner's word counts before the timeout, liar, LiarsNeedAnOutage",
  })
  void safetyNeedsEachRule(String fault, String configuration, String invariant) {
    var result = tlc().checkOnly("INVARIANT " + invariant, "termination-" + configuration, fault);

    assertThat(result.violated()).hasValue(invariant);
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "a successor acks",
        "a deposed member without a vote promises",
        "a deposed member votes"
      })
  void aFailoverNeedsEachRule(String fault) {
    var result =
        tlc().checkOnly("INVARIANT Atomic", "termination-conductor", fault, "MaxCrashes = 0");

    assertThat(result.violated()).hasValue("Atomic");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an outcome is not told, publisher-dies, BlocksResume",
    "an ack does not wait for the partner, publisher-dies, BlocksResume",
    "a pre-abort needs no promise, partner-dies, NeedsNoPartner",
    "a promise is final, partner-dies, NeedsNoPartner",
  })
  void progressNeedsEachRule(String fault, String configuration, String property) {
    var result = tlc().checkOnly("PROPERTY " + property, "termination-" + configuration, fault);

    assertThat(result.violated()).hasValue(Tlc.TEMPORAL);
  }

  @Test
  void aDishonestPartnerCanBreakAnXtOfItsOwnPair() {
    var result = tlc().checkOnly("INVARIANT DecidedIsFinal", "termination-liar", "none");

    assertThat(result.violated()).hasValue("DecidedIsFinal");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Acks = 1", "Acks = 2"})
  void withThreeRollupsALiarCouldSplitTheOthers(String acks) {
    var result = tlc().checkOnly("INVARIANT Atomic", "termination-three-liar", "none", acks);

    assertThat(result.violated()).hasValue("Atomic");
  }

  private Tlc tlc() {
    return new Tlc(directory, "Termination");
  }
}
