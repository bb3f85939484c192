package network.superblock.relayer;

import network.superblock.api.order.OrderQuote;
import network.superblock.api.xt.XtReason;
import network.superblock.protocol.XtId;

/** The relayer's response to an order. */
public sealed interface RelayResult {

  /** The order's xT is in the queue, or has committed. */
  record Relayed(XtId xt, boolean isNew) implements RelayResult {}

  /** The relayer would accept the order now. Returned only for quote requests. */
  record Quoted(OrderQuote quote) implements RelayResult {}

  /** The user's order would revert. See docs/apps/submit.md, "Reasons". */
  record WouldFail(XtReason reason) implements RelayResult {}

  /** The relayer rejected the order, and does not retry it unless the user resubmits it. */
  record Refused(Refusal refusal, String detail) implements RelayResult {}

  /** The order's outcome is not known yet: the relayer may still submit an xT for it. */
  record Busy(String detail) implements RelayResult {}

  /** The order is rejected for overload, without a penalty, and may be retried after a delay. */
  record Overloaded(String detail) implements RelayResult {}

  /** The order is rejected because a rollup is unavailable or the relayer lacks ether there. */
  record Unavailable(String detail) implements RelayResult {}

  /** The reasons for rejecting an order. Clients see these names as HTTP problem types. */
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
    NONCE_TAKEN,
    WRONG_SPENDER,
    VERSION_NOT_DEPLOYED
  }
}
