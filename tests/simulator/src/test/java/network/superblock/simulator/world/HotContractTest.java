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
import network.superblock.protocol.message.CircBatch;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.Test;

/** Many xTs send one shared counter. See docs/protocol.md, "Revised messages". */
class HotContractTest {

  private static final int XTS = 12;

  @Test
  void theyCommitTogetherAfterOneRevision() {
    assertCommitTogether(XtKind.HOT, List.of(A, B));
  }

  @Test
  void aRevisionTravelsRoundARing() {
    assertCommitTogether(XtKind.HOT_RING, List.of(A, B, C));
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
          assertThat(s.said(CircBatch.class))
              .flatMap(CircBatch::messages)
              .map(circ -> circ.version().round())
              .containsOnly(0, 1);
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
