package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;
import static network.superblock.simulator.world.Scene.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.XtRequest;
import network.superblock.simulator.ethereum.ExecutionTime;
import network.superblock.simulator.ethereum.Op;
import network.superblock.xtqueue.domain.status.XtStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Many xTs send one shared counter. See docs/spec/queue.md, "Plans". */
class HotContractTest {

  private static final int XTS = 12;
  private static final int PER_SECOND = 4;

  @Test
  void theyCommitTogether() {
    assertCommitTogether(XtKind.HOT, List.of(A, B));
  }

  @Test
  void theyCommitTogetherRoundARing() {
    assertCommitTogether(XtKind.HOT_RING, List.of(A, B, C));
  }

  @ParameterizedTest
  @EnumSource(names = {"HOT", "CHAINED"})
  void theyAllCommitAlthoughALocalUserMovesTheCounterInEachBlock(XtKind kind) {
    var load =
        new Load(1, new ExecutionTime(20, 4), new ExecutionTime(20, 4), 10)
            .offering(kind, PER_SECOND);
    var world = load.world();
    world.onAdoption(block -> {
      for (var rollup : world.rollups()) {
        if (rollup.chain().equals(block.chain()) && !world.isCalm()) {
          world.users().sendLocal(rollup, new Op.Count());
        }
      }
    });

    assertThat(load.run()).isGreaterThan(0.9 * PER_SECOND);
    assertThat(world.xts().statuses().values()).allMatch(FinalChecks::isSettled);
  }

  /** The griefers get penalties, so some of them expire. */
  @Test
  void aNeighbourThatMovesTheCounterOnlyInABlockAbortsNobody() {
    var load =
        new Load(1, new ExecutionTime(20, 4), new ExecutionTime(20, 4), 10)
            .ofSignersWithReputation()
            .offering(XtKind.GRIEFING, 0.5)
            .offering(XtKind.HOT, PER_SECOND);

    assertThat(load.run()).isGreaterThan(0.7 * PER_SECOND);
    assertThat(load.decisions()).anyMatch(each -> !each.decision().isCommit());
    var kinds = load.world().users().kinds();
    assertThat(load.world().xts().statuses().entrySet())
        .filteredOn(it -> !FinalChecks.isSettled(it.getValue()))
        .allMatch(it ->
            kinds.get(it.getKey()) == XtKind.GRIEFING && it.getValue() instanceof XtStatus.Expired);
  }

  private static void assertCommitTogether(XtKind kind, List<ChainId> chains) {
    var hot = new ArrayList<XtId>();
    Scene.playFor(
        0,
        s -> s.upon(Decided.class::isInstance, () -> hot.addAll(submit(s, kind, chains))),
        s -> {
          var decisions = s.said(Decided.class);
          assertThat(decisions).allMatch(each -> each.decision().isCommit());
          assertThat(decisions).flatMap(Decided::xts).containsAll(hot);
          hot.clear();
          assertThat(decisions).anyMatch(each -> each.xts().size() >= XTS / 2);
        });
  }

  private static List<XtId> submit(Scene scene, XtKind kind, List<ChainId> chains) {
    var users = scene.world().users();
    var xts = new ArrayList<XtRequest>();
    while (xts.size() < XTS) {
      var xt = users.request(kind, chains);
      // The users choose the direction by chance, and the counter on A is the hot one.
      if (xt.transactions().getFirst().chain().equals(A)) {
        xts.add(xt);
      }
    }
    xts.forEach(xt -> users.submit(xt, Duration.ofMinutes(5)));
    return xts.stream().map(XtRequest::id).toList();
  }
}
