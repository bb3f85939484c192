package network.superblock.relayer.domain.terms;

import network.superblock.ethereum.Bytes;

/** Why a request has not got an xT that commits. */
public sealed interface Failure {

  /** Returns the cause as a sentence for the user, without advice on what to do next. */
  String detail();

  /** The request breaks one of the relayer's terms. */
  record Refused(Refusal refusal, String detail) implements Failure {}

  /**
   * The request fails on a rollup, in a simulation or in its xT.
   *
   * @param reason the queue's whole explanation in JSON, which is passed on to the caller
   */
  record WouldFail(String detail, Bytes revertData, String reason) implements Failure {}

  /** The request is not at fault, and may succeed later. */
  record Delayed(Delay delay, String detail) implements Failure {}

  /** The terms that a request can break. Clients see these names as HTTP problem types. */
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

  /** The causes of a delay. */
  enum Delay {
    /** The queue or the relayer has no capacity for this caller now. */
    OVERLOADED,
    /** The queue is paused or full. */
    QUEUE_CLOSED,
    /** The queue or Postgres has not responded, so the request may have had an effect. */
    NO_RESPONSE,
    /** A rollup takes no xT, or the relayer has no ether there. */
    ROLLUP_UNAVAILABLE,
    /** No xT has committed so far. */
    NOT_IN_TIME
  }

  default boolean is(Delay delay) {
    return this instanceof Delayed it && it.delay() == delay;
  }

  /** Returns whether waiting can help, for the network or for cheaper gas. */
  default boolean mayPass() {
    return this instanceof Delayed
        || (this instanceof Refused(var refusal, _)
            && (refusal == Refusal.FEE_TOO_LOW || refusal == Refusal.TOO_MUCH_GAS));
  }
}
