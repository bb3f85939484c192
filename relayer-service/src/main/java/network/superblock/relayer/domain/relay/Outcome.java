package network.superblock.relayer.domain.relay;

import network.superblock.protocol.XtId;
import network.superblock.relayer.domain.terms.Failure;

/** The result of the relayer's work on a request, for those who wait for it. */
public sealed interface Outcome {

  /** The request's xT is in the queue, or has committed. */
  record Relayed(XtId xt, boolean isNew) implements Outcome {}

  /** The request is stored, and the relayer keeps trying. */
  record Kept(Failure cause) implements Outcome {}

  /** The relayer sends no xT for the request unless it is asked again. */
  record Failed(Failure cause) implements Outcome {}

  /** The service has not learned the result in time, or could not store it. */
  record Unknown(Failure cause) implements Outcome {}

  /** Two xTs of the order have aborted, so it gets no further one. */
  record KeptAborting() implements Outcome {}

  /** The relayer no longer holds this transaction, and never sponsors it again. */
  record Ended() implements Outcome {}
}
