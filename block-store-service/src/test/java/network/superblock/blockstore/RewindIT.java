package network.superblock.blockstore;

import static network.superblock.blockstore.TestStore.OP;
import static network.superblock.blockstore.TestStore.PARTNER;
import static network.superblock.blockstore.TestStore.WATCHED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import network.superblock.api.block.BlockReport;
import network.superblock.blockstore.domain.Placement;
import network.superblock.blockstore.domain.RewindHistory;
import network.superblock.blockstore.postgres.BlockArchive;
import network.superblock.blockstore.postgres.BlockQueries;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.Vectors;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.Broken;
import network.superblock.protocol.message.BlockVerdict.Finalized;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.BlockVerdict.Rewound;
import network.superblock.protocol.message.FinalityReport;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The rewinds and the finality of OP rollups, between real topics and a real Postgres. */
@Timeout(300)
@Tag("acceptance")
class RewindIT {
  private final TestStore store = TestStore.shared();
  private final TestRollup op = store.rollup(OP);
  private final TestPublisher publisher = store.publisher;
  private final VerdictReader verdicts = store.verdicts;

  @BeforeEach
  void open() {
    publisher.open();
  }

  @Test
  void dropsSettledBlocksAndTakesTheirXtsBackAfterARestart() {
    var common = op.head();
    var first = xt("first");
    var second = xt("second");
    var old = include(first);
    var tip = include(second);
    publisher.settle(op);
    TestStore.eventually(
        () -> assertThat(finalityOf(tip)).isEqualTo(BlockReport.Finality.INCLUDED));
    var archive = store.bean(BlockArchive.class);
    var report = new RewindReport(OP, common.ref(), tip.hash());
    var limited = archive.history(report, new RewindHistory.Query(common.number(), 0));
    assertThat(limited.placements()).extracting(Placement::block).containsExactly(old.ref());
    assertThat(limited.isComplete()).isFalse();

    store.send(OP, report);
    assertThat(next(Rewound.class, common.hash()).lost().values())
        .containsExactly(
            new LostBundle(old.ref(), List.of(first.id())),
            new LostBundle(tip.ref(), List.of(second.id())));
    assertThat(archive.find(OP, old.hash())).contains(TestNetwork.signed(old));
    store.stop();
    store.start();

    op.rewindTo(common);
    var block = op.adopt(op.next().holding(second).ended());
    store.submit(block);
    assertThat(next(Broken.class, old.hash()).xts())
        .extracting(BrokenXt::xt)
        .containsExactly(first.id());
    assertThat(next(Accepted.class, block.hash()).xts()).hasSize(1);
    assertThat(finalityOf(block)).isEqualTo(BlockReport.Finality.ACCEPTED);

    store.send(OP, report);
    var child = op.moveOn("after the repeated report");
    store.submit(child);
    assertThat(verdicts.on(child)).isInstanceOf(Accepted.class);
  }

  /** All records may come in one batch, so the store must validate the earlier ones first. */
  @Test
  void refusesARewindBelowTheFinalizedBlock() {
    var common = op.head();
    var block = op.moveOn("finalized");
    var finalized = op.head();
    var later = op.moveOn("not finalized");
    store.submit(block);
    store.submit(later);
    store.send(OP, new FinalityReport(OP, new BlockRef(later.number(), Vectors.hash("a sibling"))));
    store.send(OP, new FinalityReport(OP, block.ref()));
    store.send(OP, new RewindReport(OP, common.ref(), later.hash()));

    assertThat(next(Rejected.class, common.hash()).reason()).isEqualTo("below_finalized");
    var rewound = next(Rewound.class, block.hash());
    assertThat(rewound.lost()).isEmpty();
    assertThat(rewound.head().signature()).isEqualTo(TestNetwork.signed(block).head());
    op.rewindTo(finalized);
  }

  @Test
  void believesATrustedNodeAndNotTheSequencer() {
    var watched = store.rollup(WATCHED);
    var first = watched.moveOn("first");
    var second = watched.moveOn("second");
    var third = watched.moveOn("third");
    store.submit(first);
    store.submit(second);
    store.send(WATCHED, new FinalityReport(WATCHED, second.ref()));
    store.submit(third);
    next(Accepted.class, third.hash());

    store.node.finalizes(first.ref());

    next(Finalized.class, first.hash());
    assertThat(verdicts.soFar(second)).noneMatch(Finalized.class::isInstance);
  }

  @Test
  void rejectsACandidateBlockWhoseL1OriginIsShallow() {
    var xt = xt("shallow");
    var instance = publisher.start(xt);
    var candidate = op.next().withL1Depth(47).holding(xt).ended().seal();

    store.vote(instance, 1, candidate);

    assertThat(next(Rejected.class, candidate.hash()).reason()).isEqualTo("shallow_l1_origin");
    publisher.abort(instance, xt);
  }

  @Test
  void acceptsABlockThatBreaksARuleAboutXtsBecauseNobodyCanReplaceIt() {
    var block = op.adopt(op.next().local("before a stray end").ended());

    store.submit(block);

    assertThat(verdicts.on(block)).isInstanceOf(Accepted.class);
  }

  private XtRequest xt(String name) {
    return TestRollup.xt(name + publisher.slot(), op, store.rollup(PARTNER));
  }

  private L2Block include(XtRequest xt) {
    var instance = publisher.start(xt);
    var candidate = op.next().withL1Depth(48).holding(xt).ended().seal();
    store.vote(instance, 1, candidate);
    next(BlockVerdict.CandidateAccepted.class, candidate.hash());
    publisher.commit(instance, xt);
    var block = op.adopt(op.next().holding(xt).ended().local("pool"));
    store.submit(block);
    next(Accepted.class, block.hash());
    return block;
  }

  private <V extends BlockVerdict> V next(Class<V> kind, Hash32 block) {
    return verdicts.await(kind, verdict -> verdict.hash().equals(block), 1).getLast();
  }

  private BlockReport.Finality finalityOf(L2Block block) {
    return Objects.requireNonNull(store.bean(BlockQueries.class).byHash(OP, block.hash()).block())
        .finality();
  }
}
