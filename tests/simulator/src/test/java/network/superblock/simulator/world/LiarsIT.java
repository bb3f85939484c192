package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.vote.Decision.Abort;
import network.superblock.protocol.message.vote.Decision.AbortReason.CandidateRejected;
import network.superblock.simulator.world.Liar.Lie;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A lying sequencer is refused by name, and no other rollup loses anything. */
@Tag("acceptance")
class LiarsIT {

  @Test
  void inventsABalance() {
    assertThat(reasonsFor(Lie.INVENTED_TOKENS, XtKind.BRIDGE)).contains("invalid_execution");
  }

  @Test
  void inventsAMessageThatNoContractWrote() {
    assertThat(reasonsFor(Lie.INVENTED_MESSAGE, XtKind.BRIDGE)).contains("wrong_messages");
  }

  @Test
  void putsALegInTwice() {
    assertThat(reasonsFor(Lie.LEG_TWICE, XtKind.PING_PONG)).contains("stray_xt_transaction");
  }

  @Test
  void leavesOutACommittedLeg() {
    assertThat(reasonsFor(Lie.MISSING_LEG, XtKind.PING_PONG)).contains("missing_xt");
  }

  @Test
  void sendsASecondBlockAtAHeight() {
    assertThat(reasonsFor(Lie.SECOND_BLOCK, XtKind.PING_PONG)).contains("height_taken");
  }

  @Test
  void deliversTheLegEvenIfANewProcessHasAdoptedTheForgedBlock() {
    Scene.playFor(
        1_200,
        s -> {
          s.upon(
              Decided.class::isInstance,
              () -> {
                s.world().liars().lie(s.rollup(A), Lie.MISSING_LEG);
                s.world().store().crashFor(s.downtime());
                s.upon(
                    said -> said instanceof L2Block block && block.chain().equals(A),
                    () -> s.rollup(A).sequencer().crashFor(0));
              });
        },
        s -> assertThat(FinalChecks.isSettled(s.status())).isTrue());
  }

  /** Why the others refused what A said while it lied. */
  private static List<String> reasonsFor(Lie lie, XtKind kind) {
    var reasons = new ArrayList<String>();
    Scene.playFor(
        0,
        s -> {
          s.after(4_000, () -> s.fault(() -> s.world().liars().lie(s.rollup(A), lie)));
          for (var i = 0; i < 4; i++) {
            var xt = s.world().users().request(kind, List.of(A, B));
            s.after(5_000 + 900 * i, () -> s.world().users().submit(xt, Duration.ofMinutes(1)));
          }
        },
        s -> {
          s.said(Rejected.class).forEach(rejected -> reasons.add(rejected.reason()));
          for (var decided : s.said(Decided.class)) {
            if (decided.decision()
                instanceof Abort(CandidateRejected(var _, var _, var fault), _)) {
              reasons.add(fault);
            }
          }
        });
    return reasons;
  }
}
