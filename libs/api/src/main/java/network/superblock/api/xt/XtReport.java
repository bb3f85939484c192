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
 * @param xtId the hash of the signed xT; it is not the hash of any of its transactions
 * @param bindingHash the hash that ties its transactions together; a cancellation signs a text that
 *     names it
 * @param status how far it has come; from {@code COMMITTED} on it cannot be aborted
 * @param attempts how often it has started since it was last submitted
 * @param slot the slot of the instance in which it runs or ran last; absent until it starts
 * @param sequence its instance's position in the slot, from 0; present with {@code slot}
 * @param superblock the superblock that settles it; only in the statuses {@code SETTLED}, {@code
 *     PUBLISHED} and {@code FINALIZED}
 * @param l1Transaction the L1 transaction that published its superblock; only in the statuses
 *     {@code PUBLISHED} and {@code FINALIZED}
 * @param hasEnded whether it has ended, so that only a settlement rollback can still change the
 *     status
 * @param chains the rollups on which it has a leg
 * @param signers the senders of its transactions; each may cancel it
 * @param users the users whose orders it executes; absent if it has none, and until it has
 *     committed
 * @param queuedAt when the queue last admitted it
 * @param deadline the latest timestamp of a block that may hold it
 * @param covered whether its signers have enough reputation to stake for its gas limits; only while
 *     it is {@code QUEUED} and not held back
 * @param heldBack {@code true} while it is {@code QUEUED} but waits for an earlier nonce, for
 *     reputation, or to be checked again; absent otherwise
 * @param replacedBy the xT that has taken one of its nonces with a higher tip; absent if none has
 * @param reason why it was aborted, returned to an earlier status, or will never execute on one
 *     rollup; absent if its last event was ordinary progress
 * @param blocks the accepted blocks that hold it, as far as they are known; absent while none is
 * @param transactions its signed transactions, by leg; absent in lists, and until it has committed,
 *     so that nobody can send a leg alone
 * @param results the latest receipts of each leg, except legs that will never execute; absent in
 *     lists, and until it has committed and they are known
 * @param bundles the instances that it shared with other xTs; absent in lists
 * @param timeline its events, oldest first; absent in lists
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record XtReport(
    XtId xtId,
    Hash32 bindingHash,
    StatusName status,
    int attempts,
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

  /**
   * One run of the two-phase commit in which an xT shared a bundle with other xTs.
   *
   * @param sequence the run's position in its slot, from 0
   * @param ranWith the other xTs of the bundle
   */
  public record SharedInstance(Slot slot, SequenceNumber sequence, List<XtId> ranWith) {}

  /** A rollup's block that holds a leg of the xT. */
  public record XtBlock(ChainId chainId, BlockNumber number, Hash32 hash) {}
}
