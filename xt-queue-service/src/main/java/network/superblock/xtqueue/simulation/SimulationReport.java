package network.superblock.xtqueue.simulation;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.Decision;
import network.superblock.protocol.message.VoteRefusal;
import network.superblock.protocol.message.XtRequest;
import network.superblock.xtqueue.xt.XtReason;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the decision on an xT, on the rollups' current heads.
 *
 * @param reason why it would be aborted; absent if it would commit
 * @param unsafeAlone the transactions that do not use the mailbox, and so could also run alone;
 *     absent if it would not commit
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SimulationReport(
    XtId xtId,
    boolean wouldCommit,
    @Nullable XtReason reason,
    List<VoteReport> votes,
    @Nullable List<TransactionPlace> unsafeAlone) {

  /**
   * Names a transaction of an xT.
   *
   * @param index its place in the rollup's leg, from 0
   */
  public record TransactionPlace(ChainId chainId, int index) {}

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

  /** Returns why the xT would be aborted for good. A missing earlier nonce may still come. */
  public Optional<Decision.AbortReason> finalFailure() {
    return Optional.ofNullable(reason)
        .map(XtReason::toAbortReason)
        .filter(why -> !why.mayRunAgain());
  }

  static SimulationReport of(XtRequest xt, XtSimulationStateMachine machine) {
    var reason = machine.objection().map(XtReason::of).orElse(null);
    var refusals = machine.refusals();
    var votes =
        xt.chains().stream()
            .map(chain -> vote(chain, machine.hasSucceeded(chain), refusals.get(chain)))
            .toList();
    if (reason != null) {
      return new SimulationReport(xt.id(), false, reason, votes, null);
    }
    var unsafe =
        xt.transactions().stream()
            .flatMap(leg -> machine.unsafeAlone(leg.chain(), leg.transactions().size()));
    return new SimulationReport(xt.id(), true, null, votes, unsafe.toList());
  }

  private static VoteReport vote(ChainId chain, boolean succeeded, @Nullable VoteRefusal refusal) {
    return refusal == null
        ? new VoteReport(chain, succeeded, null, null)
        : new VoteReport(chain, false, refusal.cause(), refusal.detail());
  }
}
