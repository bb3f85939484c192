package network.superblock.blockstore.domain;

import static network.superblock.blockstore.domain.ChainStory.instance;
import static network.superblock.protocol.block.BlockFault.*;
import static network.superblock.protocol.block.SyntheticBlock.*;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.blockstore.domain.ChainEffect.Adopt;
import network.superblock.blockstore.domain.ChainEffect.Execute;
import network.superblock.blockstore.domain.ChainEffect.PublishVerdict;
import network.superblock.blockstore.domain.ChainEffect.ReadToEnd;
import network.superblock.blockstore.domain.ChainInput.FoundInvalid;
import network.superblock.blockstore.domain.ChainInput.FoundValid;
import network.superblock.blockstore.domain.ChainInput.ReadUpTo;
import network.superblock.blockstore.domain.ChainInput.SequencerClaimed;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.Vectors;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.block.Receipts;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxHashChain;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason.CutOff;
import network.superblock.protocol.message.vote.Decision.CountedVote;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Which blocks a rollup's chain takes, and when. */
class ChainValidatorTest {

  private static final InstanceId FIRST = instance(0);
  private static final InstanceId SECOND = instance(1);
  private static final MailboxMessage PING = message(CHAIN, PEER, "PING", "ping");
  private static final MailboxMessage PONG = message(PEER, CHAIN, "PONG", "pong");

  private final XtRequest xt = xt(PEER, "ping");
  private final XtRequest other = xt(THIRD, "go");

  @Nested
  class ABlock {

    @Test
    void isAcceptedOnTheLastAcceptedOne() {
      var story = ChainStory.opened();
      var first = story.next().local("a").seal();
      var child = new SyntheticBlock(headOf(first)).seal();
      story.sends(first).thenAccepts(first).sends(child).thenAccepts(child);
      assertThat(story.known().head().hash()).isEqualTo(child.hash());
    }

    @Test
    void waitsUntilASlotNamesItsRollup() {
      var story = new ChainStory(CheckedBy.EVIDENCE);
      var first = new SyntheticBlock(ChainStory.ANCHOR).seal();
      var child = new SyntheticBlock(headOf(first)).seal();
      story.sends(first).thenNothing().sends(child).thenNothing();
      story.reads(ChainStory.opening(ChainStory.SLOT, ChainStory.ANCHOR)).thenAccepts(first, child);
    }

    @Test
    void isRefusedAtAHeightThatIsTaken() {
      var story = ChainStory.opened();
      var second = story.next().local("another").seal();
      story.sends(story.next().seal()).sends(second).thenRejects(second, HEIGHT_TAKEN);
    }

    @Test
    void isRefusedOnAParentThatIsNotAccepted() {
      var story = ChainStory.opened();
      var bad = story.next().ended().seal();
      var child = new SyntheticBlock(headOf(bad)).seal();
      story.sends(bad).thenRejects(bad, STRAY_COORDINATOR_CALL);
      story.sends(child).thenRejects(child, WRONG_PARENT);
      var sibling = story.next().seal();
      story.sends(sibling).thenAccepts(sibling);
    }

    @Test
    void ofASequencerThatWasReplacedIsNoneAnyMore() {
      var story = ChainStory.opened();
      story.when(new SequencerClaimed(new Term(2))).sends(story.next().seal()).thenNothing();
      assertThat(story.state.waiting()).isEmpty();
      story.term = new Term(2);
      var block = story.next().seal();
      story.sends(block).thenAccepts(block);
    }

    @Test
    void isRefusedWithAnXtThatIsNotDecided() {
      var story = ChainStory.opened().starts(FIRST, xt);
      var early = ping(story).seal();
      story.sends(early).thenRejects(early, NOT_DECIDED);
    }
  }

  @Nested
  class AnXt {

    @Test
    void isInTheBlockAfterItsDecision() {
      var story = ChainStory.opened().starts(FIRST, xt);
      var candidate = ping(story).seal();
      story.votes(FIRST, 1, candidate);
      var digest = new MailboxDigest(hashChain(PING), hashChain(PONG));
      var logs = List.of(Receipts.of(new Written(PING)), Receipts.of(new Consumed(PONG)));
      var hash = Keccak256.hash(xt.transactionsOn(CHAIN).getFirst());
      var result = new LegResult.TransactionResult(hash, 0, logs, false);
      story.then(
          new PublishVerdict(
              candidate,
              new BlockVerdict.CandidateAccepted(
                  CHAIN,
                  FIRST,
                  new VoteNumber(1),
                  candidate.hash(),
                  new Digests(new TreeMap<>(Map.of(PEER, List.of(digest)))),
                  CheckedBy.EVIDENCE,
                  List.of(new LegResult(FIRST, xt.id(), List.of(result))))));
      var block = ping(story).local("pool").seal();
      story.sends(block).thenNothing().commits(FIRST, xt).thenAccepts(block);
      assertThat(story.known().xts()).isEmpty();
      var begun = MailboxHashChain.append(Hash32.ZERO, xt.id());
      assertThat(story.known().head().mailbox().towards(PEER))
          .isEqualTo(
              new PairRoots(
                  MailboxHashChain.append(begun, PONG), MailboxHashChain.append(begun, PING)));
    }

    /** Both are in the next block, in the order of the log, and the second vote says so. */
    @Test
    void joinsThoseThatAreDecidedBefore() {
      var story = ChainStory.opened().starts(FIRST, xt).votes(FIRST, 1, ping(atAnchor()).seal());
      story.commits(FIRST, xt).starts(SECOND, other);
      var without = story.next().holding(other).ended().seal();
      story.votes(SECOND, 1, without).thenRejects(without, MISSING_XT);
      var candidate = pingAndGo(story).seal();
      story.votes(SECOND, 2, candidate).thenAcceptsCandidate(candidate).commits(SECOND, other);
      var block = pingAndGo(story).local("pool").seal();
      story.sends(block).thenAccepts(block);
    }

    /**
     * The sequencer voted for it and leaves it out: its partners have the xT, so it must as well.
     */
    @Test
    void canNotBeLeftOutAfterAVote() {
      var story = ChainStory.opened().starts(FIRST, xt);
      var liar = story.next().local("no xT").seal();
      story.votes(FIRST, 1, ping(story).seal()).sends(liar).thenNothing();
      story.commits(FIRST, xt).thenRejects(liar, MISSING_XT);
      var honest = ping(story).seal();
      story.sends(honest).thenAccepts(honest);
    }

    @Test
    void hasTheMessagesThatWereVotedOn() {
      var story = ChainStory.opened().starts(FIRST, xt);
      story.votes(FIRST, 1, ping(story).seal()).commits(FIRST, xt);
      var liar = story.next().holding(xt, new Written(PING)).ended().seal();
      story.sends(liar).thenRejects(liar, WRONG_MESSAGES);
    }

    @Test
    void isForgottenWhenItIsDecidedZero() {
      var story = ChainStory.opened().starts(FIRST, xt).votes(FIRST, 1, ping(atAnchor()).seal());
      var block = story.next().seal();
      story.sends(block).thenNothing();
      story.decides(FIRST, xt, Decision.abort(new CutOff())).thenAccepts(block);
    }

    @Test
    void isVotedOnAgainOnTheNextBlock() {
      var story = ChainStory.opened().starts(FIRST, xt).votes(FIRST, 1, ping(atAnchor()).seal());
      var block = story.next().seal();
      story.sends(block).thenNothing().releases(FIRST, 1).thenAccepts(block);
      var again = ping(story).seal();
      story.votes(FIRST, 2, again).thenAcceptsCandidate(again).commits(FIRST, xt);
      story.sends(again).thenAccepts(again);
    }

    /**
     * One block under two numbers: a release of the first must not free a block beside the second.
     */
    @Test
    void isOpenAsLongAsOneVoteIs() {
      var story = ChainStory.opened().starts(FIRST, xt);
      var candidate = ping(story).seal();
      story.votes(FIRST, 1, candidate).votes(FIRST, 2, candidate).thenNothing();
      story.releases(FIRST, 1).thenAcceptsCandidate(candidate);
      var liar = story.next().seal();
      story.sends(liar).thenNothing().releases(FIRST, 1).thenNothing();
      story.commits(FIRST, xt).thenRejects(liar, MISSING_XT);
    }

    @Test
    void isKnownOnceEvenIfItsRecordsComeTwice() {
      var story = ChainStory.opened().starts(FIRST, xt).votes(FIRST, 1, ping(atAnchor()).seal());
      var block = ping(story).seal();
      story.commits(FIRST, xt).sends(block).thenAccepts(block);
      var before = story.state;
      story.reads(ChainStory.opening(ChainStory.SLOT, ChainStory.ANCHOR)).starts(FIRST, xt);
      story.releases(FIRST, 1).commits(FIRST, xt);
      assertThat(story.state).isEqualTo(before);
    }
  }

  @Nested
  class ACandidateBlock {

    @Test
    void waitsForTheRecordThatStartsItsXt() {
      var story = ChainStory.opened();
      var candidate = ping(story).seal();
      story.votes(FIRST, 1, candidate).thenNothing();
      story.starts(FIRST, xt).thenAcceptsCandidate(candidate);
    }

    @Test
    void waitsForItsParent() {
      var story = new ChainStory(CheckedBy.VERIFYING_CLIENT);
      story.reads(ChainStory.opening(ChainStory.SLOT, ChainStory.ANCHOR)).starts(FIRST, xt);
      var parent = story.next().seal();
      var candidate = new SyntheticBlock(headOf(parent)).holding(xt).ended().seal();
      story.sends(parent).then(new Execute(parent)).votes(FIRST, 1, candidate).thenNothing();
      story.when(new FoundInvalid(parent.hash(), "state root"));
      assertThat(story.known().waiting()).isEmpty();
    }

    @Test
    void isRefusedWhenItsParentIs() {
      var story = ChainStory.opened().starts(FIRST, xt);
      var bad = story.next().ended().seal();
      var candidate = new SyntheticBlock(headOf(bad)).holding(xt).ended().seal();
      story.sends(bad).votes(FIRST, 1, candidate).thenRejects(candidate, WRONG_PARENT);
    }

    @Test
    void getsNoVerdictOnceItsVoteIsVoid() {
      var story = ChainStory.opened().starts(FIRST, xt).releases(FIRST, 2);
      story.votes(FIRST, 2, ping(story).seal()).thenNothing();
      story.decides(FIRST, xt, Decision.abort(new CutOff()));
      story.votes(FIRST, 3, ping(story).seal()).thenNothing();
      assertThat(story.state.waiting()).isEmpty();
    }
  }

  @Nested
  class ARollupThatStaysAway {

    private final ChainStory story = ChainStory.opened().starts(FIRST, xt);
    private final L2Block candidate = ping(story).seal();
    private final XtsOverdue record = new XtsOverdue(FIRST, CHAIN, /* hasLeft= */ true);

    ARollupThatStaysAway() {
      story.votes(FIRST, 1, candidate).commits(FIRST, xt);
    }

    @Test
    void stillOwesItsXts() {
      var block = ping(story).local("pool").seal();
      story.reads(new XtsOverdue(FIRST, CHAIN, /* hasLeft= */ false)).thenNothing();
      story.sends(block).thenAccepts(block);
    }

    @Test
    void goesOnWithoutThemOnceItHasLeft() {
      story.reads(record).then(new ReadToEnd(record));
      story.when(new ReadUpTo(record));
      var late = new SyntheticBlock(ChainStory.ANCHOR).local("late").seal();
      story.sends(late).thenAccepts(late);
    }

    @Test
    void keepsABlockThatCameInTheMeantime() {
      var block = ping(story).local("pool").seal();
      story.reads(record).sends(block).thenAccepts(block);
      story.when(new ReadUpTo(record)).thenNothing();
      assertThat(story.known().head().hash()).isEqualTo(block.hash());
    }
  }

  @Nested
  class AVerifyingClient {

    private final ChainStory story =
        new ChainStory(CheckedBy.VERIFYING_CLIENT)
            .reads(ChainStory.opening(ChainStory.SLOT, ChainStory.ANCHOR))
            .starts(FIRST, xt);

    @Test
    void executesABlockBeforeItIsAccepted() {
      var block = story.next().seal();
      var child = new SyntheticBlock(headOf(block)).seal();
      story.sends(block).then(new Execute(block)).sends(child).thenNothing();
      story.when(new FoundValid(Vectors.hash("another"))).thenNothing();
      var head = new ChainHead(block.number(), block.hash(), timeOf(block), MailboxRoots.EMPTY);
      var verdict =
          new BlockVerdict.Accepted(
              CHAIN, head, block.parentHash(), List.of(), CheckedBy.VERIFYING_CLIENT);
      story
          .when(new FoundValid(block.hash()))
          .then(new PublishVerdict(block, verdict), new Adopt(block), new Execute(child));
    }

    /** The evidence of an invented balance is sound: only the execution shows it. */
    @Test
    void refusesWhatTheEvidenceDoesNotShow() {
      var candidate = ping(story).seal();
      story.votes(FIRST, 1, candidate).then(new Execute(candidate));
      story
          .when(new FoundInvalid(candidate.hash(), "invalid merkle root"))
          .thenRejects(candidate, INVALID_EXECUTION);
    }

    @Test
    void isAskedAgainAfterARestart() {
      var block = story.next().seal();
      story.sends(block).restarts().then(new Execute(block));
    }

    @Test
    void mayRespondTooLate() {
      var candidate = ping(story).seal();
      story.votes(FIRST, 1, candidate).decides(FIRST, xt, Decision.abort(new CutOff()));
      story.when(new FoundValid(candidate.hash())).thenNothing();
      assertThat(story.known().waiting()).isEmpty();
    }
  }

  /** It has lost its database, or is new: the log alone tells it what the others know. */
  @Nested
  class AStoreThatBeginsAnew {

    private final ChainStory story = ChainStory.opened().starts(FIRST, xt);
    private final ChainHead head =
        new ChainHead(
            new BlockNumber(90),
            Vectors.hash("later"),
            ChainStory.ANCHOR.timestamp().plusSeconds(50),
            MailboxRoots.EMPTY);

    @Test
    void knowsTheMessagesOfAnXtByItsDecision() {
      story.decides(FIRST, xt, decided());
      var liar = story.next().holding(xt, new Written(PING)).ended().seal();
      story.sends(liar).thenRejects(liar, WRONG_MESSAGES);
      var block = ping(story).seal();
      story.sends(block).thenAccepts(block);
    }

    @Test
    void goesOnFromTheLedgersHead() {
      var old = story.next().seal();
      story.decides(FIRST, xt, decided());
      var outstanding = new TreeMap<>(Map.of(FIRST, Vectors.hash("candidate")));
      story.reads(ChainStory.opening(new Slot(9), ChainStory.ANCHOR.ref(), head, outstanding));
      story.sends(old).thenNothing();
      assertThat(story.state.waiting()).isEmpty();
      var block = ping(story).seal();
      story.sends(block).thenAccepts(block).sends(story.next().seal());
    }

    /** Nobody can tell what the next block holds. */
    @Test
    void waitsWhileAnXtIsOutstandingThatItDoesNotKnow() {
      var outstanding = new TreeMap<>(Map.of(SECOND, Vectors.hash("candidate")));
      var anchor = ChainStory.ANCHOR.ref();
      var block = new SyntheticBlock(head).seal();
      story.reads(ChainStory.opening(new Slot(9), anchor, head, outstanding));
      story.sends(block).thenNothing();
      story.reads(ChainStory.opening(new Slot(10), anchor, head, Collections.emptySortedMap()));
      story.thenAccepts(block);
    }

    private Decision decided() {
      var digests =
          new Digests(
              new TreeMap<>(
                  Map.of(PEER, List.of(new MailboxDigest(hashChain(PING), hashChain(PONG))))));
      var candidate =
          new CandidateRef(new BlockNumber(41), Vectors.hash("candidate"), Vectors.hash("parent"));
      var vote =
          new CountedVote(
              new VoteNumber(1),
              new Ballot.Commit(candidate, digests, MailboxRoots.EMPTY, Bundle.of(xt).hash()));
      return new Decision.Commit(new TreeMap<>(Map.of(CHAIN, vote)));
    }
  }

  /** A rollup that was away for long comes back, and its blocks since are no concern of ours. */
  @Test
  void aLaterAnchorStartsTheChainAnew() {
    var story = ChainStory.opened();
    story.sends(story.next().seal());
    var anchor =
        new ChainHead(
            new BlockNumber(700),
            Vectors.hash("new"),
            ChainStory.ANCHOR.timestamp(),
            MailboxRoots.EMPTY);
    var block = new SyntheticBlock(anchor).seal();
    story.reads(ChainStory.opening(new Slot(9), anchor)).sends(block).thenAccepts(block);
  }

  private SyntheticBlock ping(ChainStory story) {
    return story.next().holding(xt, new Written(PING), new Consumed(PONG)).ended();
  }

  private SyntheticBlock pingAndGo(ChainStory story) {
    return story.next().holding(xt, new Written(PING), new Consumed(PONG)).holding(other).ended();
  }

  /** Another one whose head is the anchor, to make a candidate block on. */
  private static ChainStory atAnchor() {
    return ChainStory.opened();
  }

  private static Hash32 hashChain(MailboxMessage message) {
    return MailboxHashChain.append(Hash32.ZERO, message);
  }

  /** A block without xTs as a parent. */
  private static ChainHead headOf(L2Block block) {
    return new ChainHead(block.number(), block.hash(), timeOf(block), MailboxRoots.EMPTY);
  }

  private static Instant timeOf(L2Block block) {
    return ChainStory.ANCHOR
        .timestamp()
        .plusSeconds(block.number().value() - ChainStory.ANCHOR.number().value());
  }
}
