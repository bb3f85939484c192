package network.superblock.sequencer.domain.voting;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.INVALID_TRANSACTION;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.NONCE_TOO_HIGH;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.OVER_BUDGET;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.STALE_PLAN;
import static network.superblock.sequencer.domain.TestRollup.US;
import static network.superblock.sequencer.domain.TestRollup.xt;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.OpAttributes;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.TestClient;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse.TopRefused;
import org.junit.jupiter.api.Test;

/** An xT is at fault only if it fails on the state of its plan. The xT "bad" always fails. */
class StalePlansTest {

  private static final VoteRefusal REVERTS =
      new VoteRefusal(EXECUTION_FAILED, "too little output")
          .withTransaction(0, Bytes.fromHex("01"))
          .withRevertData(Bytes.fromHex("abcd"));

  private final TestRollup rollup = TestRollup.inSync();

  StalePlansTest() {
    rollup.client.execution =
        top ->
            top.leg().xt().equals(xt("bad").id())
                ? new SimulationResult.Failed(REVERTS)
                : TestClient.SUCCESS;
  }

  @Test
  void aFailureOnThePlannedStateIsTheXtsOwn() {
    rollup.start(planned(List.of(), "bad"));

    assertThat(abort().refusal()).isEqualTo(REVERTS);
  }

  @Test
  void anotherParentMakesThePlanStaleAndTheVoteKeepsTheReason() {
    var bundle = planned(List.of(), "good", "bad");
    rollup.blockDue();

    rollup.start(bundle);

    assertThat(abort().blamed()).containsExactly(xt("bad").id());
    assertThat(abort().refusal().cause()).isEqualTo(STALE_PLAN);
    assertThat(abort().refusal().detail()).isEqualTo("execution_failed: too little output");
    assertThat(abort().refusal().transaction()).isEqualTo(REVERTS.transaction());
    assertThat(abort().refusal().revertData()).isEqualTo(REVERTS.revertData());
  }

  @Test
  void aDraftThatThePlannerDidNotKnowMakesThePlanStale() {
    commitToDraft();

    rollup.start(planned(List.of(), "good", "bad"));

    assertThat(abort().refusal().cause()).isEqualTo(STALE_PLAN);
  }

  @Test
  void soDoesAKnownDraftBecauseItMayHaveRunOtherwiseInThePlan() {
    commitToDraft();

    rollup.start(planned(List.of("draft"), "good", "bad"));

    assertThat(abort().refusal().cause()).isEqualTo(STALE_PLAN);
  }

  @Test
  void theDraftNeverDecidesTheFateOfALoneXt() {
    commitToDraft();

    rollup.start(planned(List.of("draft"), "bad"));

    assertThat(abort().refusal().cause()).isEqualTo(STALE_PLAN);
  }

  @Test
  void aUsersDepositMakesThePlanStaleButTheL1AttributesDoNot() {
    assertThat(behindDeposits(1)).isEqualTo(REVERTS);
    assertThat(behindDeposits(2).cause()).isEqualTo(STALE_PLAN);
  }

  @Test
  void aBundleWithoutABaseIsPlannedForAnyHead() {
    rollup.blockDue();

    rollup.start("bad");

    assertThat(abort().refusal()).isEqualTo(REVERTS);
  }

  @Test
  void aRefusedTransactionIsExcusedToo() {
    var why = new VoteRefusal(INVALID_TRANSACTION, "insufficient funds");

    assertThat(refuseOnAnotherHead(xt("good"), why).cause()).isEqualTo(STALE_PLAN);
  }

  @Test
  void aCauseThatIsForNowStays() {
    var why = new VoteRefusal(NONCE_TOO_HIGH, "");

    assertThat(refuseOnAnotherHead(xt("good"), why)).isEqualTo(why);
  }

  @Test
  void usedGasDependsOnTheState() {
    var why = new VoteRefusal(OVER_BUDGET, "");

    assertThat(refuseOnAnotherHead(withGasLimit(LegBudget.GAS_LIMITS), why).cause())
        .isEqualTo(STALE_PLAN);
  }

  @Test
  void gasLimitsDoNotDependOnTheState() {
    var why = LegBudget.checkGasLimits(LegBudget.GAS_LIMITS + 1).orElseThrow();

    assertThat(refuseOnAnotherHead(withGasLimit(LegBudget.GAS_LIMITS + 1), why)).isEqualTo(why);
  }

  private VoteRefusal refuseOnAnotherHead(XtRequest xt, VoteRefusal why) {
    var bundle = withBase(Bundle.of(xt), List.of());
    rollup.blockDue();
    rollup.holdClient();
    var instance = rollup.start(bundle);
    rollup.respondToHeld(new TopRefused(instance, why, List.of(xt.id())));
    return abort().refusal();
  }

  private VoteRefusal behindDeposits(int count) {
    var start =
        new StartSc(new InstanceId(new Slot(1), new SequenceNumber(0)), planned(List.of(), "bad"));
    var legs =
        BundleLegs.start(
            start, US, Duration.ofSeconds(3), (_, _) -> TestRollup.until(rollup.now), rollup.now);
    var next = rollup.nextBlock();
    var op = new OpAttributes(Bytes.EMPTY, Collections.nCopies(count, Bytes.EMPTY), false);
    var block =
        new BlockAttributes(
            next.parent(),
            next.timestamp(),
            next.feeRecipient(),
            next.randomness(),
            Optional.of(op));
    return StalePlans.excuse(
        REVERTS, legs, new ClientCommand.Build(block, legs.top(), new ClientCommand.Pool.Empty()));
  }

  private void commitToDraft() {
    rollup.start("draft");
    rollup.commit("draft");
  }

  private Bundle planned(List<String> draft, String... names) {
    return withBase(Bundle.of(Stream.of(names).map(TestRollup::xt).toList()), draft);
  }

  private Bundle withBase(Bundle bundle, List<String> draft) {
    return new Bundle(
        bundle.xts(), bundle.messages(), new TreeMap<>(Map.of(US, rollup.baseBehind(draft))));
  }

  private static XtRequest withGasLimit(long gasLimit) {
    // An EIP-1559 transaction has its gas limit in the fifth field.
    var fields = RlpList.of(Collections.nCopies(5, RlpString.of(gasLimit)));
    return xt(Bytes.of((byte) 2).concat(fields.encoded()));
  }

  private Ballot.Abort abort() {
    return (Ballot.Abort) rollup.lastSent(Vote.class).ballot();
  }
}
