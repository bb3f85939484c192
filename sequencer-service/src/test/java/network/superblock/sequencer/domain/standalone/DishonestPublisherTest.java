package network.superblock.sequencer.domain.standalone;

import static java.util.Objects.requireNonNull;
import static network.superblock.sequencer.domain.TestRollup.PEER;
import static network.superblock.sequencer.domain.TestRollup.US;
import static network.superblock.sequencer.domain.TestRollup.xt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.sequencer.domain.TestClient;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerAlert.CommitRefused;
import network.superblock.sequencer.domain.api.SequencerAlert.HeadRefused;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerState.BuildingFree;
import network.superblock.sequencer.domain.api.SequencerState.WaitReason;
import network.superblock.sequencer.domain.api.SequencerState.Waiting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The publisher can neither invent a commit nor make the sequencer replace a block that it has
 * sent.
 */
class DishonestPublisherTest {

  private final TestRollup rollup = TestRollup.inSync();

  @Test
  void aCommitNeedsThePartnersSignature() {
    rollup.start("x");
    var votes = rollup.votesFor("x");
    votes.put(PEER, requireNonNull(votes.get(US)));

    rollup.commit("x", votes);

    assertRefused("chain 2 has signed no such vote");
  }

  @Test
  void aCommitCannotLeaveAParticipantOut() {
    rollup.start("x");

    rollup.commit("x", rollup.votesFor("x").headMap(PEER));

    assertRefused("chain 1 has signed no such vote");
  }

  @Test
  void aVoteOfAnotherInstanceDoesNotCount() {
    rollup.start("x");
    var earlier = requireNonNull(rollup.votesFor("x").get(PEER));
    rollup.abort("x");
    rollup.start("x");
    var votes = rollup.votesFor("x");
    votes.put(PEER, earlier);

    rollup.commit("x", votes);

    assertRefused("chain 2 has signed no such vote");
  }

  @Test
  void aVoteForAnotherBundleDoesNotCount() {
    commitWithPartners(own ->
        new Ballot.Commit(
            own.candidate(), own.digests(), own.roots(), Bundle.of(xt("x"), xt("y")).hash()));

    assertRefused("chain 2 has signed no such vote");
  }

  @Test
  void aVoteNamesTheRootsOfItsCandidateBlock() {
    rollup.start("x");

    assertThat(requireNonNull(rollup.votesFor("x").get(US)).ballot().roots().pairs())
        .isEqualTo(Map.of(PEER, TestClient.ROOTS));
  }

  @Test
  void aPartnerThatHasRunAnXtAloneGetsNoFurtherCommit() {
    var ahead = TestClient.ROOTS.mirrored().begun(xt("split").id());
    var roots = new MailboxRoots(new TreeMap<>(Map.of(US, ahead)));

    commitWithPartners(
        own -> new Ballot.Commit(own.candidate(), own.digests(), roots, own.bundle()));

    assertRefused("rollups 1 and 2 have voted with different mailbox roots");
  }

  @Test
  void aPartnerCannotLeaveItsRootsOut() {
    commitWithPartners(
        own -> new Ballot.Commit(own.candidate(), own.digests(), MailboxRoots.EMPTY, own.bundle()));

    assertRefused("rollups 1 and 2 have voted with different mailbox roots");
  }

  @Test
  void aCommitThatNeverStartedChangesNothingAndStopsNoLaterXt() {
    rollup.start("w");
    var votes = rollup.votesFor("w");
    rollup.abort("w");
    var far = new InstanceId(new Slot(9), new SequenceNumber(0));

    rollup.read(new SlotRecord.Decided(far, List.of(xt("w").id()), new Decision.Commit(votes)));

    assertRefused("chain 1 has signed no such vote");
    rollup.start("x");
    rollup.commit("x");
    rollup.blocksDue(1);
    assertThat(rollup.client.contentOf(3)).isEqualTo("x");
  }

  @Test
  void aReleasedVoteCommitsNothing() {
    rollup.start("x");
    var released = rollup.votesFor("x");
    rollup.blockDue();
    rollup.release();

    rollup.commit("x", released);

    assertRefused("this rollup has no such vote open");
  }

  @Test
  void anInstanceThatStartsTwiceCommitsNoOtherXt() {
    rollup.start("x");
    var votes = rollup.votesFor("x");
    rollup.startSlot();
    rollup.blocksDue(1);
    rollup.read(new SlotRecord.StartSc(rollup.instanceOf("x"), Bundle.of(xt("y"))));

    rollup.commit("x", votes);

    assertRefused("this rollup has no such vote open");
  }

  @Test
  void aRewindOfARollupThatNeverRewindsChangesNothing() {
    var block = new BlockRef(new BlockNumber(1L << 40), AbiWord.of(1));
    var head = new ChainHead(block.number(), block.hash(), Instant.EPOCH, MailboxRoots.EMPTY);
    var lost =
        Map.of(
            new InstanceId(new Slot(9), new SequenceNumber(0)), new LostBundle(block, List.of()));

    rollup.on(
        new SequencerInput.VerdictRead(
            new BlockVerdict.Rewound(US, head, 1, new TreeMap<>(lost), new TreeSet<>())));

    rollup.start("x");
    rollup.commit("x");
    rollup.blocksDue(1);
    assertThat(rollup.client.contentOf(1)).isEqualTo("x");
  }

  @Test
  void aLedgerNeedsTheProofToo() {
    rollup.start("x");
    var votes = rollup.votesFor("x");
    votes.put(PEER, requireNonNull(votes.get(US)));
    rollup.noteCommit("x", votes);
    rollup.startSlot();

    rollup.restart();
    rollup.readTopics();

    assertRefused("chain 2 has signed no such vote");
  }

  /** All have voted for the xT, so the proof is valid. The publisher had said 0 at the time. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aValidCommitReplacesNoSentBlockAfterARestart(boolean hidesOwnRecords) {
    rollup.client.offer("a");
    rollup.start("x");
    var votes = rollup.votesFor("x");
    rollup.abort("x");
    rollup.blocksDue(3);
    rollup.reject(rollup.blocksSent().getFirst(), "missing_xt");
    rollup.noteCommit("x", votes);
    rollup.startSlot();

    rollup.restart();
    if (hidesOwnRecords) {
      rollup.forgetOwnTopics();
    }
    rollup.readTopics();
    rollup.blocksDue(1);

    assertKeeps("a", 4);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "100, false", "257, true"})
  void brokersThatHideTheSentBlocksCannotReplaceThem(int blocks, boolean losesFile) {
    rollup.client.offer("a");
    rollup.start("x");
    var votes = rollup.votesFor("x");
    rollup.abort("x");
    rollup.blocksDue(blocks);
    rollup.noteCommit("x", votes);
    rollup.startSlot();
    if (losesFile) {
      rollup.loseFile();
    }
    rollup.restart();
    rollup.hideOwnBlocks();

    rollup.readTopics();
    rollup.blocksDue(1);

    assertKeeps("a", blocks + 1);
  }

  @Test
  void sendingOldBlocksAgainErasesNoRecentHead() {
    rollup.blocksDue(40);
    rollup.acceptAll();
    rollup.blocksDue(25);
    rollup.acceptAll();
    rollup.client.offer("a");
    rollup.start("x");
    var votes = rollup.votesFor("x");
    rollup.abort("x");
    rollup.blocksDue(35);
    var sent = rollup.blocksSent();

    restartBlindAfter(sent.getFirst());
    rollup.noteCommit("x", votes);
    restartBlindAfter(sent.get(64));
    rollup.blocksDue(1);

    assertThat(rollup.client.contentOf(66)).isEqualTo("a");
    assertThat(rollup.blocksSent()).allMatch(block -> block.head().rewinds() <= 1);
  }

  private void restartBlindAfter(L2Block accepted) {
    rollup.restart();
    rollup.nameAsAccepted(accepted.ref());
    rollup.startSlot();
    rollup.hideOwnBlocks();
    rollup.hideVerdicts();
    rollup.readTopics();
  }

  /** The child's height says that its parent lies above all sent blocks. */
  @ParameterizedTest
  @ValueSource(longs = {0, 1})
  void aStolenKeyCannotPassALowBlockOffAsAHighOne(long height) {
    rollup.client.offer("a");
    rollup.blocksDue(2);
    var first = rollup.blocksSent().getFirst();
    var low = forged(first, height, first.parentHash());
    var high = forged(first, 100, low.hash());
    rollup.storeSigned(low);
    rollup.storeSigned(high);

    rollup.holdClient();
    rollup.nameAsAccepted(high.ref());
    rollup.startSlot();
    // A client that is not held would adopt the low block again and again.
    for (var i = 0; i < 5 && rollup.hasHeldCommand(); i++) {
      rollup.respondToHeld(rollup.client.respond(rollup.heldCommand()));
    }

    assertThat(rollup.client.contentOf(1)).isEqualTo("a");
  }

  @Test
  void aChainWithAnotherBlock0StopsNothing() {
    rollup.blocksDue(1);
    var first = rollup.blocksSent().getFirst();
    var zero = forged(first, 0, Hash32.ZERO);
    var one = forged(first, 1, zero.hash());
    var two = forged(first, 2, one.hash());
    List.of(zero, one, two).forEach(rollup::storeSigned);
    rollup.loseFile();
    rollup.nameAsAccepted(two.ref());
    rollup.startSlot();

    rollup.restart();
    rollup.forgetOwnTopics();
    rollup.readTopics();

    assertThat(rollup.client.head().ref()).isEqualTo(first.ref());
  }

  private static L2Block forged(L2Block like, long number, Hash32 parent) {
    return new L2Block(
        like.slot(),
        US,
        new BlockNumber(number),
        AbiWord.of(1_000 + number),
        parent,
        List.of(),
        Bytes.EMPTY,
        like.requests(),
        like.evidence());
  }

  @Test
  void blocksThatNeverReachedTheBrokersAreNoRewind() {
    rollup.blocksDue(5);

    rollup.restart();
    rollup.hideOwnBlocks();
    rollup.readTopics();

    assertThat(rollup.blocksSent()).hasSize(10).allMatch(block -> block.head().rewinds() == 0);
  }

  @Test
  void aLongerChainThatAStolenKeyHasSignedReplacesNoSentBlock() {
    rollup.client.offer("a");
    rollup.blocksDue(2);
    var own = rollup.blocksSent().getLast().ref();
    var thief = TestRollup.inSync();
    thief.blocksDue(9);
    thief.blocksSent().forEach(rollup::storeSigned);

    rollup.nameAsAccepted(thief.blocksSent().getLast().ref());
    rollup.startSlot();
    rollup.blocksDue(1);

    assertKeeps("a", 3);
    assertHeadRefused("its chain lacks a block that the rollup has sent");
    rollup.nameAsAccepted(own);
    rollup.startSlot();
    assertThat(rollup.status().state()).isEqualTo(new BuildingFree());
    rollup.assertSentUpTo(3);
  }

  @Test
  void anInventedHeadBelowTheAcceptedOneRaisesTheAlarm() {
    rollup.blocksDue(3);
    rollup.acceptAll();

    rollup.nameAsAccepted(new BlockRef(new BlockNumber(2), AbiWord.of(1)));
    rollup.startSlot();
    rollup.blocksDue(1);

    assertHeadRefused("the rollup has another block of that height");
    rollup.assertSentUpTo(4);
  }

  @Test
  void anOpeningCannotPutACandidateInsteadOfASentBlock() {
    rollup.client.offer("a");
    rollup.start("x");
    rollup.commit("x");
    rollup.blocksDue(2);

    rollup.acceptCandidate("x");
    rollup.startSlot();
    rollup.blocksDue(1);

    assertKeeps("x a", 3);
    assertHeadRefused("the rollup has another block of that height");
    rollup.assertSentUpTo(3);
  }

  @Test
  void anOpeningCannotPutAnAbortedCandidateInsteadOfKeptBlocks() {
    rollup.client.offer("a");
    rollup.start("x");
    rollup.abort("x");
    rollup.acceptCandidate("x");
    rollup.startSlot();
    assertHeadRefused("the sequencer has not signed it");
    rollup.alarms.clear();

    rollup.restart();
    rollup.readTopics();
    rollup.blocksDue(2);

    assertKeeps("a", 2);
    assertHeadRefused("the sequencer has not signed it");
    assertThat(rollup.status().state()).isEqualTo(new Waiting(WaitReason.FOREIGN_HEAD));
  }

  @Test
  void aHeadThatNobodyHandsOutRaisesTheAlarmAndStopsNoBlock() {
    rollup.nameAsAccepted(new BlockRef(new BlockNumber(100), AbiWord.of(1)));
    rollup.startSlot();

    rollup.blocksDue(14);

    assertHeadRefused("the block store does not return it");
    rollup.assertSentUpTo(14);
  }

  @Test
  void goesOnWhenAnOpeningNamesItsOwnBlockAgain() {
    rollup.blocksDue(2);
    var own = rollup.blocksSent().getFirst().ref();
    rollup.nameAsAccepted(new BlockRef(new BlockNumber(2), AbiWord.of(1)));
    rollup.startSlot();
    rollup.restart();
    rollup.readTopics();
    rollup.blocksDue(1);

    rollup.nameAsAccepted(own);
    rollup.startSlot();

    assertThat(rollup.status().state()).isEqualTo(new BuildingFree());
    rollup.assertSentUpTo(3);
    assertThat(rollup.blocksSent()).allMatch(block -> block.head().rewinds() == 0);
  }

  private void commitWithPartners(UnaryOperator<Ballot.Commit> ballot) {
    rollup.start("x");
    var votes = rollup.votesFor("x");
    votes.put(PEER, rollup.peersVote("x", ballot.apply(requireNonNull(votes.get(US)).ballot())));
    rollup.commit("x", votes);
  }

  private void assertRefused(String reason) {
    rollup.blocksDue(2);
    assertThat(rollup.alarms)
        .singleElement()
        .asInstanceOf(type(CommitRefused.class))
        .returns(reason, CommitRefused::reason);
    assertThat(rollup.blocksSent()).isNotEmpty().allMatch(block -> block.includedXts().isEmpty());
  }

  private void assertHeadRefused(String reason) {
    assertThat(rollup.alarms)
        .singleElement()
        .asInstanceOf(type(HeadRefused.class))
        .returns(reason, HeadRefused::reason);
  }

  private void assertKeeps(String firstBlock, long height) {
    assertThat(rollup.client.contentOf(1)).isEqualTo(firstBlock);
    assertThat(rollup.client.head().ref().number().value()).isEqualTo(height);
    assertThat(rollup.alarms).noneMatch(SequencerAlert.BlocksReplaced.class::isInstance);
  }
}
