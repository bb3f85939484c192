package network.superblock.xtqueue.postgres;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.messages.codec.XtDecoding;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.xtqueue.domain.status.Inclusion;
import network.superblock.xtqueue.domain.status.XtEntry;
import network.superblock.xtqueue.domain.status.XtLifecycle;
import network.superblock.xtqueue.xt.XtReasons;
import network.superblock.xtqueue.xt.XtStatusColumns;
import org.jspecify.annotations.Nullable;

/** The columns of the table {@code xt} that are loaded to update an xT's status. */
record XtRow(
    long seq,
    XtId id,
    SortedSet<ChainId> chains,
    Instant expiresAt,
    boolean cancelled,
    boolean replaced,
    XtStatusColumns columns,
    @Nullable String reason,
    @Nullable Slot offeredSlot) {

  static final String COLUMNS =
      " seq, id, chains, expires_at, cancelled, status, attempts, slot, sequence, superblock,"
          + " l1_transaction, reason, offered_slot, replaced_by ";

  /** An xT in one of these statuses has ended, and no rollup has executed it. */
  static final String FAILED = "('ABORTED', 'EXPIRED', 'CANCELLED', 'REPLACED')";

  /** An xT in one of these statuses has committed. */
  static final String COMMITTED =
      "('COMMITTED', 'INCLUDED', 'SETTLED', 'PUBLISHED', 'FINALIZED', 'BROKEN')";

  XtEntry entry(Map<InstanceId, List<Inclusion>> inclusions) {
    var blocks = new TreeMap<ChainId, BlockRef>();
    for (var each : columns.instance().map(inclusions::get).orElse(List.of())) {
      blocks.put(each.chain(), each.block());
    }
    var status = columns.toStatus(XtReasons.fromJson(reason), blocks);
    return new XtEntry(
        seq,
        id,
        new XtLifecycle.XtConstraints(chains, expiresAt, cancelled),
        status,
        Optional.ofNullable(offeredSlot),
        replaced);
  }

  static XtRequest request(Bytes stored) {
    return switch (MessageCodec.decodeXtRequest(stored)) {
      case XtDecoding.Decoded decoded -> decoded.request();
      case XtDecoding.Malformed malformed ->
          throw new IllegalStateException("the store holds no XTRequest: " + malformed.reason());
    };
  }
}
