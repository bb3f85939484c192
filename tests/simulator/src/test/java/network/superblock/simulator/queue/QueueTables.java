package network.superblock.simulator.queue;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.superblock.ethereum.Address;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.CallerName;
import network.superblock.xtqueue.domain.mempool.Reputation;
import network.superblock.xtqueue.domain.mempool.ReputationBook;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler;
import network.superblock.xtqueue.domain.status.OpenSlot;
import network.superblock.xtqueue.domain.status.XtEventApplier;

/** The operations of the queue's leader on its tables, in memory or in Postgres. */
interface QueueTables extends OfferScheduler.Store {

  /** Gives signers the reputation that they have earned before. Call it before any xT. */
  void grant(Map<ReputationBook.Key, Reputation> earned);

  /** Queues a new xT that the admission rules accept, and that waits for no nonce. */
  void admit(
      XtRequest xt,
      List<Address> signers,
      CallerName caller,
      BigInteger tip,
      Instant now,
      Instant expiresAt);

  void cancel(XtId id, Instant now);

  void expire(Instant now);

  /** Stores the effects of a record, and returns the xTs that have changed. */
  List<XtEventApplier.XtChange> update(ProtocolMessage message, Instant now);

  OpenSlot openSlot();

  Map<XtId, String> statusNames();
}
