package network.superblock.xtqueue.xt;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;
import java.util.SortedMap;
import network.superblock.api.xt.XtReason;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.queue.StatusName;
import network.superblock.xtqueue.domain.status.XtStatus;
import network.superblock.xtqueue.domain.status.XtStatus.XtBlocks;
import org.jspecify.annotations.Nullable;

/** An xT's status as database columns. Columns that do not apply to the status are null. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record XtStatusColumns(
    StatusName status,
    @Nullable Integer attempts,
    @Nullable Slot slot,
    @Nullable SequenceNumber sequence,
    @Nullable SuperblockNumber superblock,
    @Nullable Hash32 l1Transaction) {

  public static XtStatusColumns of(XtStatus status) {
    var name = status.statusName();
    return switch (status) {
      case XtStatus.Queued s -> tried(name, s.attempts());
      case XtStatus.Cancelling s -> tried(name, s.attempts());
      case XtStatus.Started s -> inInstance(name, s.attempts(), s.instance());
      case XtStatus.Committed s -> inInstance(name, null, s.blocks().instance());
      case XtStatus.Included s -> inInstance(name, null, s.blocks().instance());
      case XtStatus.Settled s -> settled(name, s.blocks(), s.superblock(), null);
      case XtStatus.Published s -> settled(name, s.blocks(), s.superblock(), s.l1Transaction());
      case XtStatus.Finalized s -> settled(name, s.blocks(), s.superblock(), s.l1Transaction());
      case XtStatus.Broken s -> inInstance(name, null, s.blocks().instance());
      case XtStatus.Aborted _ -> ended(name);
      case XtStatus.Expired _ -> ended(name);
      case XtStatus.Cancelled _ -> ended(name);
      case XtStatus.Replaced _ -> ended(name);
    };
  }

  private static XtStatusColumns tried(StatusName name, int attempts) {
    return new XtStatusColumns(name, attempts, null, null, null, null);
  }

  private static XtStatusColumns inInstance(
      StatusName name, @Nullable Integer attempts, InstanceId instance) {
    return new XtStatusColumns(name, attempts, instance.slot(), instance.sequence(), null, null);
  }

  private static XtStatusColumns settled(
      StatusName name,
      XtBlocks blocks,
      SuperblockNumber superblock,
      @Nullable Hash32 l1Transaction) {
    var instance = blocks.instance();
    return new XtStatusColumns(
        name, null, instance.slot(), instance.sequence(), superblock, l1Transaction);
  }

  private static XtStatusColumns ended(StatusName name) {
    return new XtStatusColumns(name, null, null, null, null, null);
  }

  /**
   * Converts the database columns back to an xT's status.
   *
   * @param reason why the xT was aborted, if it was
   * @param blocks the accepted blocks that are known to hold the xT
   * @throws IllegalStateException if a column that the status needs is null
   */
  public XtStatus toStatus(@Nullable XtReason reason, SortedMap<ChainId, BlockRef> blocks) {
    return switch (status) {
      case QUEUED -> new XtStatus.Queued(known(attempts));
      case CANCELLING -> new XtStatus.Cancelling(known(attempts));
      case STARTED -> new XtStatus.Started(known(attempts), instance().orElseThrow());
      case COMMITTED -> new XtStatus.Committed(in(blocks));
      case INCLUDED -> new XtStatus.Included(in(blocks));
      case SETTLED -> new XtStatus.Settled(in(blocks), known(superblock));
      case PUBLISHED -> new XtStatus.Published(in(blocks), known(superblock), known(l1Transaction));
      case FINALIZED -> new XtStatus.Finalized(in(blocks), known(superblock), known(l1Transaction));
      case BROKEN -> new XtStatus.Broken(in(blocks));
      case ABORTED -> new XtStatus.Aborted(XtReasons.toAbortReason(known(reason)));
      case EXPIRED -> new XtStatus.Expired();
      case CANCELLED -> new XtStatus.Cancelled();
      case REPLACED -> new XtStatus.Replaced();
    };
  }

  /** Returns the two-phase commit instance in which the xT last ran. */
  public Optional<InstanceId> instance() {
    return Optional.ofNullable(slot).map(_ -> new InstanceId(known(slot), known(sequence)));
  }

  private XtBlocks in(SortedMap<ChainId, BlockRef> blocks) {
    return new XtBlocks(instance().orElseThrow(), blocks);
  }

  private <T> T known(@Nullable T fact) {
    if (fact == null) {
      throw new IllegalStateException("a fact of " + status + " is missing");
    }
    return fact;
  }

  /**
   * Returns a copy of these database columns with the slot and sequence number of another xT
   * status. The attempt count is taken from that status only if it is missing here.
   */
  public XtStatusColumns withInstanceOf(XtStatus other) {
    var columns = of(other);
    return new XtStatusColumns(
        status,
        attempts == null ? columns.attempts : attempts,
        columns.slot,
        columns.sequence,
        superblock,
        l1Transaction);
  }

  /** Returns whether the xT's status is terminal. Serialized for the SQL that stores it. */
  @JsonProperty("final")
  public boolean hasEnded() {
    return status.hasEnded();
  }
}
