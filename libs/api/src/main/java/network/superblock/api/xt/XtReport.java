package network.superblock.api.xt;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;

/**
 * An xT as its user sees it.
 *
 * @param bindingHash what a signer signs to withdraw it
 * @param attempts how often it has started; absent once it is committed or has ended
 * @param slot the slot of the instance in which it runs or has committed
 * @param sequence that instance's place in its slot
 * @param superblock the superblock that settles it; absent before {@code SETTLED}
 * @param l1Transaction publishes that superblock; absent before {@code PUBLISHED}
 * @param hasEnded whether only a settlement rollback can still change the status
 * @param users the users of its orders; absent if it has none, and until it has committed
 * @param deadline the latest timestamp of a block that may hold it
 * @param reason why it was aborted or queued again last
 * @param covered whether its signers' credit covers it, while it is queued and may be offered
 * @param heldBack true while it is queued but waits for an earlier nonce, for credit, or for a new
 *     check
 * @param replacedBy the xT that has taken one of its nonces
 * @param blocks the accepted blocks that hold it, as far as they are known
 * @param transactions absent until the xT is decided 1: before, anyone could submit a leg alone
 * @param results the latest results of its legs, once it is decided 1; absent in lists
 * @param bundles the instances that it shared with other xTs; absent in lists
 * @param timeline all that happened to it; absent in lists
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record XtReport(
    XtId xtId,
    Hash32 bindingHash,
    StatusName status,
    @Nullable Integer attempts,
    @Nullable Slot slot,
    @Nullable SequenceNumber sequence,
    @Nullable SuperblockNumber superblock,
    @Nullable Hash32 l1Transaction,
    @JsonProperty("final") boolean hasEnded,
    SortedSet<ChainId> chains,
    List<Address> signers,
    @Nullable List<Address> users,
    Instant queuedAt,
    Instant deadline,
    @Nullable Boolean covered,
    @Nullable Boolean heldBack,
    @Nullable XtId replacedBy,
    @Nullable XtReason reason,
    @Nullable List<XtBlock> blocks,
    @Nullable List<XtSubmission.SubmittedLeg> transactions,
    @Nullable List<LegReport> results,
    @Nullable List<SharedInstance> bundles,
    @Nullable List<EventReport> timeline) {

  /** An instance and the other xTs of its bundle. */
  public record SharedInstance(Slot slot, SequenceNumber sequence, List<XtId> ranWith) {}

  public record XtBlock(ChainId chainId, BlockNumber number, Hash32 hash) {}
}
