package network.superblock.relayer.domain.relay;

import java.util.Map;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.queue.StatusName;

/** Something that happened to a {@link Relay}. */
public sealed interface RelayEvent {

  /** A call has failed for a cause that may pass. */
  record Delayed() implements RelayEvent {}

  /** A held transaction calls no other rollup on the current state. */
  record NeedsNoXt() implements RelayEvent {}

  /** The user asks again, and the queue has not confirmed that it has the request's xT. */
  record Unconfirmed() implements RelayEvent {}

  /** The queue has refused the request's first xT, and its user is told that it has failed. */
  record Withdrawn() implements RelayEvent {}

  /** The relayer has looked whether a waiting order's retry is due. */
  record Polled() implements RelayEvent {}

  /** The rollup has reported the next nonce of a sponsored transaction's sender. */
  record NonceRead(long next) implements RelayEvent {}

  /** The relayer has signed an xT, which costs at most {@code cost} on each rollup. */
  record Signed(Relay.Xt xt, Map<ChainId, Wei> cost) implements RelayEvent {}

  /** An attempt to sign an xT failed through the request's own fault, such as a revert. */
  record Failed() implements RelayEvent {}

  /** The queue has reported the status of the request's xT. */
  record Reported(StatusName status) implements RelayEvent {}

  /** The queue does not know the request's xT. */
  record Unknown() implements RelayEvent {}

  /** The queue has refused the request's xT. */
  record NotAdmitted() implements RelayEvent {}

  /** The wallet has sent another transaction with this nonce. */
  record Replaced() implements RelayEvent {}

  /** The mempool has accepted the transaction. */
  record Forwarded() implements RelayEvent {}

  /** The mempool has refused the transaction. */
  record NotForwarded() implements RelayEvent {}

  /** All rollups have the xT in a block, and it has cost {@code cost} on each. */
  record Mined(Map<ChainId, Wei> cost) implements RelayEvent {}
}
