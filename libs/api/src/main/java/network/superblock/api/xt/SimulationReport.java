package network.superblock.api.xt;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.VoteRefusal;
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
   * How far a leg came. One that failed or waits has a cause and the participant's own words. One
   * that was cut short by another's failure has neither.
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record VoteReport(
      ChainId chainId,
      boolean commits,
      VoteRefusal.@Nullable Cause cause,
      @Nullable String detail) {}
}
