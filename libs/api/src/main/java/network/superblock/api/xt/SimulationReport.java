package network.superblock.api.xt;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.VoteRefusal;
import org.jspecify.annotations.Nullable;

/**
 * The predicted decision on an xT, on the rollups' latest blocks.
 *
 * @param xtId the id that the xT has if it is submitted
 * @param wouldCommit whether it would commit now; the state may change before it runs
 * @param reason why it would be aborted; absent if it would commit
 * @param votes one for each of its rollups
 * @param unsafeAlone the transactions that do not use the mailbox, and so could also run outside
 *     the xT, except for approvals of the bridge or of Permit2; absent if it would not commit
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SimulationReport(
    XtId xtId,
    boolean wouldCommit,
    @Nullable XtReason reason,
    List<VoteReport> votes,
    @Nullable List<TransactionPosition> unsafeAlone) {

  /**
   * The simulated outcome of one leg.
   *
   * @param commits whether the leg ran to its end and succeeded
   * @param cause why the leg failed or still waits; absent if it succeeded, or if another leg's
   *     failure cut it short
   * @param detail the cause in words, for people; present with {@code cause}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record VoteReport(
      ChainId chainId,
      boolean commits,
      VoteRefusal.@Nullable Cause cause,
      @Nullable String detail) {}
}
