package network.superblock.sequencer.domain.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import network.superblock.protocol.block.WaitingTransaction;
import network.superblock.sequencer.domain.TestClient;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.client.ClientCommand.Trace;
import network.superblock.sequencer.domain.client.CommandResponse;
import org.junit.jupiter.api.Test;

/** A transaction in an adopted block keeps its effects, even if that block is replaced. */
class WithheldBlocksTest {

  private final TestRollup rollup = TestRollup.inSync();
  private final TestClient client = rollup.client;

  @Test
  void aTransactionThatConflictsWaitsForTheCommitAndOthersGoOn() {
    voteWithAConflictingAndAnotherTransaction();

    rollup.blocksDue(3);
    assertThat(chain()).containsExactly("", "other", "");
    assertThat(rollup.status().waiting())
        .extracting(WaitingTransaction::account)
        .containsExactly(TestClient.addressOf("pool"));

    rollup.commit("x");
    rollup.blocksDue(1);
    assertThat(chain()).containsExactly("x", "other", "", "swap");
    assertThat(rollup.status().waiting()).isEmpty();
    rollup.assertSentUpTo(4);
  }

  @Test
  void aTransactionThatConflictsRunsAfterAnAbort() {
    voteWithAConflictingAndAnotherTransaction();
    rollup.blocksDue(2);

    rollup.abort("x");
    rollup.blocksDue(1);

    assertThat(chain()).containsExactly("", "other", "swap");
    rollup.assertSentUpTo(3);
  }

  @Test
  void aTransactionThatOnlyReadsWhatTheBundleWritesWaits() {
    client.readOnly.add("swap");
    voteWithAConflictingAndAnotherTransaction();

    rollup.blocksDue(3);

    assertThat(chain()).containsExactly("", "other", "");
  }

  @Test
  void aPromptReleaseCostsTheUsersNoBlock() {
    voteWithAConflictingAndAnotherTransaction();
    rollup.blockDue();

    rollup.release();

    assertThat(chain()).containsExactly("swap other");
  }

  @Test
  void transactionsKeepTheirBlockNumberAndTimestampAfterALongStall() {
    rollup.start("x");
    rollup.blocksDue(2);
    client.offer("first");
    rollup.blocksDue(1);
    client.offer("second");
    rollup.blocksDue(100);
    var before = chain();
    var timestamp = client.head().timestamp();

    rollup.commit("x");

    assertThat(chain().subList(0, 4)).containsExactly("x", "", "first", "second");
    assertThat(chain()).hasSameSizeAs(before);
    assertThat(client.head().timestamp()).isEqualTo(timestamp);
  }

  @Test
  void noTransactionRunsWhileTheBundleCannotBeTraced() {
    voteWithAConflictingAndAnotherTransaction();
    client.isTracing = false;
    rollup.blocksDue(2);
    assertThat(chain()).containsExactly("", "");

    client.isTracing = true;
    rollup.blocksDue(2);

    assertThat(chain()).contains("other").doesNotContain("swap");
  }

  @Test
  void aBlockThatCannotBeTracedLosesItsTransactions() {
    voteWithAConflictingAndAnotherTransaction();
    rollup.blocksDue(1);
    rollup.holdClient();
    rollup.blockDue();
    rollup.respondToHeld(client.respond(rollup.heldCommand()));
    assertThat(rollup.heldCommand()).isInstanceOf(Trace.class);

    rollup.respondToHeld(new CommandResponse.Failed("execution timeout"));
    rollup.releaseClient();
    rollup.advance(Duration.ofMillis(200));

    assertThat(chain()).containsExactly("", "");
  }

  @Test
  void aNewProcessTakesNoTransactionUntilItKnowsWhatWasVotedOn() {
    voteWithAConflictingAndAnotherTransaction();
    rollup.restart();
    rollup.blocksDue(2);
    assertThat(chain()).containsExactly("", "");

    rollup.readTopics();
    rollup.blocksDue(2);
    rollup.commit("x");

    assertThat(chain()).containsExactly("x", "", "other", "");
  }

  @Test
  void aNewProcessRepeatsTheBlocksThatItsPredecessorWithheld() {
    voteWithAConflictingAndAnotherTransaction();
    rollup.blocksDue(3);
    rollup.restart();
    rollup.readTopics();

    rollup.commit("x");

    assertThat(chain()).containsExactly("x", "other", "");
    rollup.assertSentUpTo(3);
  }

  @Test
  void aNewProcessServesUsersAtOnceIfEveryVoteIsSettled() {
    rollup.start("x");
    rollup.commit("x");
    rollup.blocksDue(1);
    rollup.restart();
    client.offer("a");

    rollup.blocksDue(1);

    assertThat(chain()).containsExactly("x", "a");
  }

  @Test
  void noBlockIsBuiltOnAClientThatLacksSentBlocksWithoutAJournal() {
    client.offer("a");
    rollup.blocksDue(2);
    client.lose(2);
    rollup.journal.clear();
    client.offer("b");

    rollup.restart();
    assertThat(chain()).isEmpty();

    rollup.readTopics();
    rollup.blocksDue(1);
    assertThat(chain()).containsExactly("a", "", "b");
  }

  @Test
  void aLateCommitIsDeliveredAlthoughTheClientBuildsNoMoreBlocks() {
    rollup.start("x");
    rollup.blocksDue(1);
    client.isBuilding = false;
    rollup.blocksDue(1);

    rollup.commit("x");
    rollup.advance(Duration.ofSeconds(1));

    assertThat(chain()).containsExactly("x");
    rollup.assertSentUpTo(1);
  }

  private void voteWithAConflictingAndAnotherTransaction() {
    client.contracts.put("x", "pool");
    client.contracts.put("swap", "pool");
    rollup.start("x");
    client.offer("swap");
    client.offer("other");
  }

  private List<String> chain() {
    return LongStream.rangeClosed(1, client.head().ref().number().value())
        .mapToObj(client::contentOf)
        .toList();
  }
}
