package network.superblock.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every history that the bounds allow keeps the invariants of docs/spec/invariants.md. If one of
 * its rules is left out TLC finds a history that breaks them, so a clean run means something.
 */
@Tag("nightly")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ContinuousBlocksIT {

  @TempDir private Path directory = Path.of("");

  /** Each configuration also takes the rows for which it is there. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "sequencer-crash, ContinuousBlocks, P0_NewLeader P2_StartSC P3_Commit P4_ReadVote P5_Abort"
        + " Q3_Vote Q5_ReadDecided Q6_MakeBlock Q7_Withdraw Q7_ReadReleased Q8_Withhold Restart",
    "rejected-block, ContinuousBlocks, RejectBlock Q9_Mended",
    "settlement, ContinuousBlocks, P7_Seal P8_P9_Close",
    "ring, ContinuousBlocks, P7_Seal P8_P9_Close",
    "away, ContinuousBlocks, ExceedMissedSeals P8_P9_Close",
    "liar, ContinuousBlocks, LieInAVote SendAnyBlock AcceptCandidate ExceedMissedSeals",
    "lying-votes, ContinuousBlocks, LieInAVote WithdrawForNoReason SendAnyBlock",
    "lost-records, SlotTopic, Lose ReadAgain Begin",
    "dishonest-publisher, DishonestPublisher, Q1_ReadOpening Q5_ReadCommit Restart LoseBlocks",
    "one-split, DishonestPublisher, Q5_ReadCommit",
  })
  void everyHistoryIsSafe(String configuration, String module, String actions) {
    var result = new Tlc(directory, module).check(configuration);
    assertThat(result.violated()).as(result.output()).isEmpty();
    assertThat(result.isComplete()).as(result.output()).isTrue();
    System.out.printf("%s: %d distinct states%n", configuration, result.distinctStates());
    assertThat(actions.split(" ")).allMatch(action -> result.taken(action) > 0);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "votes have no number, sequencer-crash, MaxVotes = 3, EachXtOnce",
    "decisions do not wait for verdicts, sequencer-crash, MaxVotes = 1, CommitIsIncludable",
    "blocks without a response are sent, sequencer-crash, MaxVotes = 1, EachXtOnce",
    "digests are not compared, rejected-block, MaxRejections = 0, SameMessages",
    "xTs start while a sealed slot is outstanding, settlement, MaxCrashes = 0, ConsistentCut",
    "a cut leaves out only who is late, ring, MaxVotes = 1, ConsistentCut",
    "blocks do not wait for the response to a vote, liar, MaxVotes = 1, EachXtOnce",
    "no second client executes a block, liar, MaxVotes = 1, NothingInvented",
  })
  void everyRuleIsNeeded(String fault, String configuration, String bound, String property) {
    var result = new Tlc(directory, "ContinuousBlocks").check(configuration, fault, bound);
    assertThat(result.violated()).hasValue(property);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a new leader does not wait for the comparison, NothingForgotten",
    "readers do not look whether their offset is still there, Agreement",
  })
  void everyRuleForLostRecordsIsNeeded(String fault, String property) {
    var result = new Tlc(directory, "SlotTopic").check("lost-records", fault);
    assertThat(result.violated()).hasValue(property);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "signatures are not checked, OnlyVotedLegs",
    "a vote does not name its instance, OnlyVotedLegs",
    "the votes are not compared, OnlyVotedLegs",
    "a signed candidate counts as a head, OnlyVotedLegs",
    "every valid commit replaces blocks, SentBlocksStay",
    "a new process believes the ledger, SentBlocksStay",
    "sent heads are not stored, SentBlocksStay",
    "a rejection costs blocks, SentBlocksStay",
  })
  void everyRuleAgainstThePublisherIsNeeded(String fault, String property) {
    var result = new Tlc(directory, "DishonestPublisher").check("dishonest-publisher", fault);

    assertThat(result.violated()).hasValue(property);
  }

  @Test
  void withoutSignedRootsThePublisherSplitsAgainAndAgain() {
    var result =
        new Tlc(directory, "DishonestPublisher")
            .check("one-split", "a vote does not sign the roots");

    assertThat(result.violated()).hasValue("OneSplit");
  }
}
