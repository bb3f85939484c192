package network.superblock.slot.domain.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.superblock.protocol.Step;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.slot.domain.leadership.LeadershipEffect.AppendClaim;
import network.superblock.slot.domain.leadership.LeadershipEffect.BecomeLeader;
import network.superblock.slot.domain.leadership.LeadershipEffect.StepDown;
import network.superblock.slot.domain.leadership.LeadershipEffect.WriteHeartbeat;
import network.superblock.slot.domain.leadership.LeadershipEvent.AppendFailed;
import network.superblock.slot.domain.leadership.LeadershipEvent.ClaimRead;
import network.superblock.slot.domain.leadership.LeadershipEvent.HeartbeatRead;
import network.superblock.slot.domain.leadership.LeadershipEvent.LeaderRecordRead;
import network.superblock.slot.domain.leadership.LeadershipEvent.Ticked;
import network.superblock.slot.domain.leadership.LeadershipEvent.Written;
import network.superblock.slot.domain.leadership.LeadershipState.ClaimantState;
import network.superblock.slot.domain.leadership.LeadershipState.FollowerState;
import network.superblock.slot.domain.leadership.LeadershipState.LeaderState;
import org.junit.jupiter.api.Test;

/** docs/spec/log.md, "Leadership and the log". */
class LeadershipTest {

  private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
  private static final LeadershipRules RULES =
      new LeadershipRules("one", Duration.ofMillis(500), Duration.ofMillis(1500));
  private static final LeaderClaim OURS = new LeaderClaim(new Term(4), "one");
  private static final LeaderClaim THEIRS = new LeaderClaim(new Term(4), "two");
  private static final FollowerState FOLLOWING = new FollowerState(new Term(3), T0);

  @Test
  void claimsTheNextTermAfterTheLeaderTimeout() {
    assertThat(on(FOLLOWING, new Ticked(), 1499)).isEqualTo(step(FOLLOWING));
    assertThat(on(FOLLOWING, new Ticked(), 1500))
        .isEqualTo(
            step(new ClaimantState(new Term(3), new Term(4), at(1500)), new AppendClaim(OURS)));
  }

  @Test
  void staysQuietWhileItHearsTheLeader() {
    var heard = on(FOLLOWING, new LeaderRecordRead(), 1000).state();

    assertThat(on(heard, new Ticked(), 2000).effects()).isEmpty();
  }

  @Test
  void leadsOnlyOnceItsClaimIsTheFirstOfItsTermInTheLog() {
    var claiming = new ClaimantState(new Term(3), new Term(4), T0);

    assertThat(on(claiming, new ClaimRead(OURS), 5))
        .isEqualTo(step(new LeaderState(new Term(4), at(5)), new BecomeLeader()));
    assertThat(on(claiming, new ClaimRead(THEIRS), 5))
        .isEqualTo(step(new FollowerState(new Term(4), at(5))));
  }

  @Test
  void givesUpAClaimThatWasNotReadBack() {
    var claiming = new ClaimantState(new Term(3), new Term(4), T0);

    assertThat(on(claiming, new Ticked(), 1500).state())
        .isEqualTo(new FollowerState(new Term(3), at(1500)));
    assertThat(on(claiming, new AppendFailed(), 5).state()).isInstanceOf(FollowerState.class);
  }

  @Test
  void keepsAClaimThatTheLogAcknowledgesLate() {
    var written = on(new ClaimantState(new Term(3), new Term(4), T0), new Written(), 2500).state();

    var waiting = on(written, new Ticked(), 2500).state();

    assertThat(on(waiting, new ClaimRead(OURS), 2600).effects())
        .containsExactly(new BecomeLeader());
    assertThat(on(waiting, new Ticked(), 4000).state()).isInstanceOf(FollowerState.class);
  }

  @Test
  void repeatsItsClaimAsAHeartbeatWhenItHasNothingElseToSay() {
    var leading = new LeaderState(new Term(4), T0);

    assertThat(on(leading, new Ticked(), 499).effects()).isEmpty();
    assertThat(on(leading, new Ticked(), 500).effects()).containsExactly(new WriteHeartbeat(OURS));
    var written = on(leading, new Written(), 400).state();
    assertThat(on(written, new Ticked(), 800).effects()).isEmpty();
    assertThat(on(leading, new ClaimRead(OURS), 501)).isEqualTo(step(leading));
  }

  @Test
  void waitsForALeaderThatSendsHeartbeatsButNotForADeposedOne() {
    var following = new FollowerState(new Term(4), T0);

    var heard = on(following, new HeartbeatRead(new Term(4)), 1000).state();
    assertThat(on(heard, new Ticked(), 2499).effects()).isEmpty();
    var deposed = on(following, new HeartbeatRead(new Term(3)), 1000).state();
    assertThat(on(deposed, new Ticked(), 1500).state()).isInstanceOf(ClaimantState.class);
  }

  @Test
  void stepsDownWhenAnotherOneLeadsOrAnAppendFails() {
    var leading = new LeaderState(new Term(4), T0);
    var next = new LeaderClaim(new Term(5), "two");

    assertThat(on(leading, new ClaimRead(next), 5))
        .isEqualTo(step(new FollowerState(new Term(5), at(5)), new StepDown()));
    assertThat(on(leading, new AppendFailed(), 5))
        .isEqualTo(step(new FollowerState(new Term(4), at(5)), new StepDown()));
  }

  private static Step<LeadershipState, LeadershipEffect> on(
      LeadershipState state, LeadershipEvent event, long millis) {
    return new Leadership(RULES).on(state, event, at(millis));
  }

  private static Step<LeadershipState, LeadershipEffect> step(
      LeadershipState state, LeadershipEffect... effects) {
    return new Step<>(state, List.of(effects));
  }

  private static Instant at(long millis) {
    return T0.plusMillis(millis);
  }
}
