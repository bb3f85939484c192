package network.superblock.protocol.message;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.slot.Lane;

/**
 * The queue offers an xT for one slot; the publisher starts it or not.
 *
 * @param slot the slot of the log, already open when the queue made the offer
 * @param attempt how often the xT was started before, which reveals a late or repeated offer
 * @param id the request's identity
 * @param rank its priority in the queue: the lowest starts first
 * @param queuedAt when the xT first entered the queue
 * @param expiresAt it must not start after this time
 * @param signers the wallets that signed it: their later xTs must not overtake it
 * @param lane how far the queue trusts it
 */
public record XtOffer(
    Slot slot,
    int attempt,
    XtRequest xt,
    XtId id,
    long rank,
    Instant queuedAt,
    Instant expiresAt,
    List<Address> signers,
    Lane lane)
    implements ProtocolMessage {

  /** Orders by rank, then by id. */
  public static final Comparator<XtOffer> BY_RANK =
      Comparator.comparingLong(XtOffer::rank).thenComparing(XtOffer::id);

  public XtOffer {
    if (!xt.id().equals(id)) {
      throw new IllegalArgumentException("xT id does not match: " + id);
    }
    if (attempt < 0) {
      throw new IllegalArgumentException("attempt must not be negative");
    }
    signers = List.copyOf(signers);
  }
}
