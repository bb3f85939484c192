package network.superblock.blockstore.domain;

import static network.superblock.blockstore.domain.ChainStory.ANCHOR;
import static network.superblock.blockstore.domain.ChainStory.SLOT;
import static network.superblock.blockstore.domain.ChainStory.instance;
import static network.superblock.blockstore.domain.ChainStory.opening;
import static network.superblock.protocol.block.SyntheticBlock.CHAIN;
import static network.superblock.protocol.block.SyntheticBlock.PEER;
import static network.superblock.protocol.block.SyntheticBlock.THIRD;
import static network.superblock.protocol.block.SyntheticBlock.message;
import static network.superblock.protocol.block.SyntheticBlock.xt;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import network.superblock.blockstore.domain.validation.BlockValidity;
import network.superblock.blockstore.domain.validation.BoundXtsCheck;
import network.superblock.blockstore.domain.validation.ExpectedBlock;
import network.superblock.blockstore.domain.validation.XtMessages;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Term;
import network.superblock.protocol.binding.LegBinding;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.block.Receipts;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.Broken;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.BlockVerdict.Rewound;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.LostBundle;
import org.junit.jupiter.api.Test;

/** The validator of an OP rollup, which cannot replace a block and whose op-node may drop some. */
class OpChainValidatorTest {
  private static final XtRequest X = xt(PEER, "x");
  private static final XtRequest Y = xt(PEER, "y");
  private static final XtRequest Z = xt(THIRD, "z");
  private static final Written OF_X = new Written(message(CHAIN, PEER, "X", "1"));
  private static final Written OF_Y = new Written(message(CHAIN, PEER, "Y", "2"));

  private final List<Placement> placements = new ArrayList<>();
  private ChainStory story = opened(CheckedBy.EVIDENCE, RollupKind.OP_STACK);

  @Test
  void namesTheAnchorAsFinalizedSoThatReadersKnowTheKind() {
    assertThat(verdicts()).containsExactly(new BlockVerdict.Finalized(CHAIN, ANCHOR.ref()));
  }

  @Test
  void acceptsDepositsBeforeTheTop() {
    commit(0, story.next().holding(X, OF_X), X);

    send(story.next().add(Bytes.fromHex("7e01"), Receipts.failure()).holding(X, OF_X).ended());

    assertThat(only(Accepted.class).xts()).containsExactly(instance(0));
  }

  @Test
  void acceptsAnXtInALaterBlockThanItWasVotedFor() {
    commit(0, story.next().holding(X, OF_X), X);

    send(story.next().local("made during the doubt"));
    assertThat(only(Accepted.class).xts()).isEmpty();

    send(story.next().holding(X, OF_X).ended());
    assertThat(only(Accepted.class).xts()).containsExactly(instance(0));
    assertThat(story.known().owed()).isEmpty();
  }

  @Test
  void ignoresProofsForOtherPeers() {
    commit(0, story.next().holding(Z), Z);
    var block = story.next().holding(Z).ended();
    block.provenPeers = new TreeSet<>(Set.of(PEER, THIRD));

    send(block);

    assertThat(only(Accepted.class).xts()).containsExactly(instance(0));
  }

  @Test
  void owesTheXtsOfDroppedBlocksAgainAndReachesTheSameRoots() {
    var old = includeXAndY();
    var roots = story.known().head().mailbox();

    rewind(ANCHOR);

    var rewound = only(Rewound.class);
    assertThat(rewound.head().mailbox().pairs()).isEqualTo(Map.of(PEER, PairRoots.NONE));
    assertThat(rewound.lost())
        .isEqualTo(Map.of(instance(0), new LostBundle(old.ref(), List.of(X.id(), Y.id()))));
    send(story.next().local("first"));
    send(story.next().holding(X, OF_X).holding(Y, OF_Y).ended());
    assertThat(only(Accepted.class).rewinds()).isOne();
    assertThat(story.known().head().mailbox()).isEqualTo(roots);
  }

  @Test
  void breaksOnlyTheXtOfABundleThatIsGivenUp() {
    var old = includeXAndY();
    rewind(ANCHOR);
    var givenUp = List.of(new BrokenXt(X.id(), "it reverts"));

    story.sends(story.next().holding(Y, OF_Y).ended().seal().withBroken(givenUp));

    assertThat(verdicts())
        .hasSize(2)
        .first()
        .isEqualTo(new Broken(CHAIN, instance(0), X.chains(), old.hash(), givenUp, false));
    assertThat(((Accepted) verdicts().getLast()).xts()).containsExactly(instance(0));
    assertThat(story.known().owed()).isEmpty();
  }

  @Test
  void breaksABundleThatALaterOneOvertakes() {
    commit(0, story.next().holding(X, OF_X), X);
    commit(1, story.next().holding(X, OF_X).holding(Z), Z);

    send(story.next().holding(Z).ended());

    assertThat((Broken) verdicts().getFirst())
        .returns(instance(0), Broken::instance)
        .returns(true, Broken::isWhole);
    assertThat(((Accepted) verdicts().getLast()).xts()).containsExactly(instance(1));
  }

  @Test
  void acceptsABlockThatRanAnXtWithOtherMessagesAndBreaksTheXt() {
    commit(0, story.next().holding(X, OF_X), X);

    send(story.next().holding(X, OF_Y).ended());

    assertThat(((Broken) verdicts().getFirst()).xts().getFirst().detail())
        .contains("wrong_messages");
    var accepted = (Accepted) verdicts().getLast();
    assertThat(accepted.xts()).isEmpty();
    assertThat(accepted.pairs().disturbed()).containsExactly(PEER);
  }

  @Test
  void disturbsEveryKnownPeerIfTheEvidenceHidesWhatTheMailboxDid() {
    commit(0, story.next().holding(Z), Z);
    send(story.next().holding(Z).ended());
    var block = story.next().local("a begin from the mempool");
    block.bloom = Bytes.fromHex("ff".repeat(256));
    block.shownReceipts = 0;
    block.begins = 1;
    block.provesBegins = true;

    send(block);

    assertThat(only(Accepted.class).pairs().disturbed()).containsExactly(THIRD);
  }

  @Test
  void stillRejectsACandidateBlockThatBreaksARule() {
    story.starts(instance(0), X);
    var candidate = story.next().holding(X).holding(Z).ended().seal();

    story.votes(instance(0), 1, candidate).thenRejects(candidate, BlockFault.NOT_DECIDED);
  }

  @Test
  void waitsForAnActiveRollupHoweverLongItsSequencerIsAway() {
    var candidate = commit(0, story.next().holding(X, OF_X), X);

    story.reads(new SlotRecord.XtsOverdue(instance(0), CHAIN, /* hasLeft= */ false)).thenNothing();

    story.sends(candidate);
    assertThat(only(Accepted.class).xts()).containsExactly(instance(0));
  }

  @Test
  void breaksWhatIsOverdueAndStillAcceptsTheBlockThatComesLate() {
    var candidate = commit(0, story.next().holding(X, OF_X), X);

    story.when(
        new ChainInput.ReadUpTo(
            new SlotRecord.XtsOverdue(instance(0), CHAIN, /* hasLeft= */ true)));
    assertThat(only(Broken.class).hash()).isEqualTo(candidate.hash());

    story.sends(candidate);
    assertThat(only(Accepted.class).pairs().disturbed()).containsExactly(PEER);
  }

  @Test
  void keepsTheFinalizedBlocksAndDropsTheLaterOnes() {
    includeXAndY();
    var finalized = story.known().head();
    story.when(new ChainInput.FinalizedRead(finalized.ref()));
    send(story.next());

    story.when(report(ANCHOR, new RewindHistory(false, Optional.of(finalized), List.of(), true)));

    assertThat(((Rejected) verdicts().getFirst()).reason()).isEqualTo("below_finalized");
    assertThat(story.known().head()).isEqualTo(finalized);
    assertThat(story.known().owed()).isEmpty();
  }

  @Test
  void aRestoredStoreDoesNotRefuseARewindThatTheLedgerHasCounted() {
    var head = story.next().asParent();
    story.state =
        new ChainState.Known(
            CHAIN,
            story.term,
            head.number(),
            head,
            instance(0),
            new TreeMap<>(),
            List.of(),
            head.number(),
            1);

    rewind(ANCHOR);

    story.thenNothing();
  }

  @Test
  void refusesARewindOfAStandaloneRollup() {
    story = opened(CheckedBy.EVIDENCE, RollupKind.STANDALONE);
    send(story.next());
    var before = story.state;

    rewind(ANCHOR);

    assertThat(only(Rejected.class).reason()).isEqualTo("invalid_rewind");
    assertThat(story.state).isEqualTo(before);
  }

  @Test
  void ignoresARepeatedReportAndOneOfAnEarlierProcess() {
    send(story.next());
    story
        .when(report(ANCHOR, new RewindHistory(true, Optional.of(ANCHOR), List.of(), true)))
        .thenNothing();

    story.when(new ChainInput.SequencerClaimed(new Term(2)));
    rewind(ANCHOR);
    story.thenNothing();
  }

  @Test
  void takesASecondReportOfABlockThatCameBackAndHasNoVerdictYet() {
    story = opened(CheckedBy.VERIFYING_CLIENT, RollupKind.OP_STACK);
    var returned = story.next().seal();
    story.sends(returned);
    var history = new RewindHistory(true, Optional.of(ANCHOR), List.of(), true);
    var report = new RewindReport(CHAIN, ANCHOR.ref(), returned.hash());

    story.when(new ChainInput.RewindRead(story.term, report, history));

    story.when(new ChainInput.FoundValid(returned.hash())).thenNothing();
  }

  @Test
  void forgetsAnAbandonedBlockThatTheVerifyingClientStillExecutes() {
    story = opened(CheckedBy.VERIFYING_CLIENT, RollupKind.OP_STACK);
    var abandoned = story.next().seal();
    story.sends(abandoned);

    rewind(ANCHOR);

    story.when(new ChainInput.FoundValid(abandoned.hash())).thenNothing();
    assertThat(story.known().head()).isEqualTo(ANCHOR);
  }

  @Test
  void doesNotFollowALedgerThatLacksTheRewind() {
    send(story.next());
    var dropped = story.known().head();
    rewind(ANCHOR);

    story.reads(opening(SLOT.next(), dropped));

    assertThat(story.known().head()).isEqualTo(ANCHOR);
  }

  @Test
  void disturbsAllPeersIfTooManyXtsAreLost() {
    includeXAndY();

    story.when(report(ANCHOR, new RewindHistory(false, Optional.of(ANCHOR), placements, false)));

    assertThat(only(Rewound.class).disturbed()).containsExactly(PEER);
  }

  @Test
  void readsAResetAndTellsWhenARewindUndoesIt() {
    includeXAndY();
    var before = story.known().head();
    placements.clear();

    send(
        story
            .next()
            .add(SyntheticBlock.transaction("reset"), Receipts.success(Receipts.reset(PEER))));
    assertThat(only(Accepted.class).pairs().reset()).containsExactly(PEER);
    assertThat(story.known().head().mailbox().towards(PEER)).isEqualTo(PairRoots.NONE);

    rewind(before);
    assertThat(only(Rewound.class).disturbed()).containsExactly(PEER);
    assertThat(story.known().head()).isEqualTo(before);
  }

  @Test
  void boundsTheStrangersThatAnAdminResets() {
    var logs = LongStream.rangeClosed(1, 5_000).mapToObj(id -> Receipts.reset(new ChainId(id)));

    send(
        story
            .next()
            .add(
                SyntheticBlock.transaction("resets"),
                Receipts.success(logs.toArray(ContractLog[]::new))));

    assertThat(only(Accepted.class).pairs().reset()).hasSize(XtMessages.MAX_UNKNOWN_PEERS);
    assertThat(story.known().head().mailbox().pairs()).isEmpty();
  }

  @Test
  void checksTheBindingOnlyOfTheBundleThatIsVotedOn() {
    var bundles = new TreeMap<>(Map.of(instance(0), Bundle.of(X), instance(1), Bundle.of(Y)));
    var expected =
        new ExpectedBlock(
            CHAIN,
            ANCHOR,
            bundles,
            Instant.EPOCH,
            RollupKind.OP_STACK,
            new TreeSet<>(Set.of(instance(0))));
    var late = new LegBinding.Valid(new XtBinding(Hash32.ZERO, Instant.EPOCH));
    var check =
        new BoundXtsCheck(
            (_, _) -> new BlockValidity.Valid(ANCHOR, new TreeMap<>()), (_, _) -> late);

    assertThat(((BlockValidity.Invalid) check.check(expected, story.next().seal())).detail())
        .startsWith("xT " + Y.id());
  }

  private static ChainStory opened(CheckedBy checkedBy, RollupKind kind) {
    return new ChainStory(checkedBy, kind).reads(opening(SLOT, ANCHOR));
  }

  private L2Block includeXAndY() {
    commit(0, story.next().holding(X, OF_X).holding(Y, OF_Y), X, Y);
    return send(story.next().holding(X, OF_X).holding(Y, OF_Y).ended().local("pool"));
  }

  private L2Block commit(int sequence, SyntheticBlock top, XtRequest... xts) {
    var candidate = top.ended().seal();
    story
        .reads(new SlotRecord.StartSc(instance(sequence), Bundle.of(xts)))
        .votes(instance(sequence), 1, candidate)
        .thenAcceptsCandidate(candidate)
        .commits(instance(sequence), xts[0]);
    return candidate;
  }

  private L2Block send(SyntheticBlock block) {
    story.sends(block.seal());
    for (var effect : story.effects) {
      if (effect instanceof ChainEffect.StorePlacement(var placement)) {
        placements.add(placement);
      }
    }
    return block.seal();
  }

  private void rewind(ChainHead common) {
    story.when(report(common, new RewindHistory(false, Optional.of(common), placements, true)));
    placements.clear();
  }

  private ChainInput report(ChainHead common, RewindHistory history) {
    return new ChainInput.RewindRead(
        story.term, new RewindReport(CHAIN, common.ref(), Hash32.ZERO), history);
  }

  private <V extends BlockVerdict> V only(Class<V> kind) {
    assertThat(verdicts()).singleElement().isInstanceOf(kind);
    return kind.cast(verdicts().getFirst());
  }

  private List<BlockVerdict> verdicts() {
    return story.effects.stream()
        .<BlockVerdict>mapMulti((effect, found) -> {
          if (effect instanceof ChainEffect.PublishVerdict(_, var verdict)) {
            found.accept(verdict);
          }
          if (effect instanceof ChainEffect.Announce(var verdict)) {
            found.accept(verdict);
          }
        })
        .toList();
  }
}
