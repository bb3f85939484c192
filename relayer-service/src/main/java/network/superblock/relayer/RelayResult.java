package network.superblock.relayer;

import network.superblock.api.order.OrderQuote;
import network.superblock.api.xt.XtReason;
import network.superblock.protocol.XtId;

/** The relayer's answer to an order. */
public sealed interface RelayResult {

  /** The order's xT is in the queue, or has committed. */
  record Relayed(XtId xt, boolean isNew) implements RelayResult {}

  /** The relayer would take the order now. Only a request for a quote gets this answer. */
  record Quoted(OrderQuote quote) implements RelayResult {}

  /** The order would revert. The reason is the network's: docs/apps/submit.md, "Reasons". */
  record WouldFail(XtReason reason) implements RelayResult {}

  /** The relayer sends no further xT for the order, unless it is posted again. */
  record Refused(Refusal refusal, String detail) implements RelayResult {}

  /** The relayer has no answer yet. It may still relay the order. */
  record Busy(String detail) implements RelayResult {}

  /** The order is not taken, and nothing counts against it. It may come again after a pause. */
  record Overloaded(String detail) implements RelayResult {}

  /**
   * The order is not taken, because one of its rollups takes no xT or the keys lack ether there.
   */
  record Unavailable(String detail) implements RelayResult {}

  /** Clients see these names as the types of problems. */
  enum Refusal {
    CHAIN_NOT_SERVED,
    TOKEN_NOT_ACCEPTED,
    FEE_TOO_LOW,
    BALANCE_TOO_LOW,
    WRONG_RELAYER,
    DEADLINE_TOO_NEAR,
    TOO_MUCH_GAS,
    SINGLE_CHAIN,
    REFUSED_BY_NETWORK,
    NONCE_TAKEN
  }
}
