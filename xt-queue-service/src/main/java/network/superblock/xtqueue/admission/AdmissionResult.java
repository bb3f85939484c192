package network.superblock.xtqueue.admission;

import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import network.superblock.xtqueue.domain.mempool.AdmissionRefusal;

/** The queue's response to a submission. */
public sealed interface AdmissionResult {

  /** The xT is in the queue, durably. */
  record Queued(XtId xt) implements AdmissionResult {}

  /** The queue has the xT already. If it has failed, it never runs again. */
  record AlreadyKnown(XtId xt, StatusName status) implements AdmissionResult {}

  /** The queue rejects the xT, with a human-readable detail. */
  record Refused(AdmissionRefusal reason, String detail) implements AdmissionResult, XtValidation {}
}
