package network.superblock.xtqueue.simulation;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.VoteRefusal;
import network.superblock.protocol.message.XtRequest;
import network.superblock.xtqueue.xt.XtReason;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the decision on an xT, on the rollups' current heads.
 *
 * @param reason why it would be aborted; absent if it would commit
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SimulationReport(
    XtId xtId, boolean wouldCommit, @Nullable XtReason reason, List<VoteReport> votes) {

  /**
   * How far a leg came. One that failed or waits has a cause and the participant's own words. One
   * that was cut short by another's failure has neither.
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record VoteReport(
      ChainId chainId,
      boolean commits,
      VoteRefusal.@Nullable Cause cause,
      @Nullable String detail) {}

  static SimulationReport of(XtRequest xt, XtSimulationStateMachine machine) {
    var reason = machine.objection().map(XtReason::of).orElse(null);
    var refusals = machine.refusals();
    var votes =
        xt.chains().stream()
            .map(chain -> vote(chain, machine.hasSucceeded(chain), refusals.get(chain)))
            .toList();
    return new SimulationReport(xt.id(), reason == null, reason, votes);
  }

  private static VoteReport vote(ChainId chain, boolean succeeded, @Nullable VoteRefusal refusal) {
    return refusal == null
        ? new VoteReport(chain, succeeded, null, null)
        : new VoteReport(chain, false, refusal.cause(), refusal.detail());
  }
}
