package network.superblock.relayer.domain.relay;

import java.math.BigInteger;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.relayer.domain.keys.KeyPool;
import network.superblock.relayer.domain.terms.Setback;

/**
 * A user's request, and how far the relayer has got with it. Only {@link RelayLifecycle} changes
 * it.
 *
 * @param caller the API key or IP address that sent the request
 * @param giveUpAt after this time the request gets no further xT
 * @param aborts how many of its attempts failed through its own fault
 * @param cost what its xT has cost the relayer on each rollup, or may still cost
 * @param setback why its last attempt has failed
 * @param version counts its changes; 0 until it is first stored
 */
public record Relay(
    Request request,
    String caller,
    Instant receivedAt,
    Instant giveUpAt,
    int aborts,
    Map<ChainId, Wei> cost,
    State state,
    Setback setback,
    int version) {

  /** The kinds of request that the relayer turns into xTs. */
  public enum Kind {
    ORDER,
    SPONSORED
  }

  /**
   * Identifies a request.
   *
   * @param id an order's id, or a transaction's hash
   * @param nonce a signed order's Permit2 nonce, an on-chain order's id, or a transaction's nonce
   */
  public record Request(Hash32 id, Kind kind, ChainId chain, Address account, BigInteger nonce) {

    /** Identifies the fill of an on-chain order. */
    public static Request ofFill(Hash32 id, ChainId chain, Address user) {
      return new Request(id, Kind.ORDER, chain, user, new BigInteger(1, id.toArray()));
    }

    /** Returns whether this is another request with the same nonce, so that only one can run. */
    boolean isRivalOf(Request other) {
      return !id.equals(other.id)
          && equals(new Request(id, other.kind, other.chain, other.account, other.nonce));
    }
  }

  /** An xT that the relayer has signed, and the key that pays for it. */
  public record Xt(XtId id, Address sender) {}

  /** The stage that a request has reached. */
  public sealed interface State {}

  /** A state in which the xT may still commit, so its key must not sign another one. */
  public sealed interface InFlight extends State {
    Xt xt();
  }

  /** The request has no xT that could commit. */
  public record Waiting(Instant retryAt) implements State {}

  /** The request's xT is signed, and may be in the queue. */
  public record Relaying(Xt xt) implements InFlight {}

  /** The wallet has replaced the transaction, and the queue has not dropped its xT yet. */
  public record Withdrawing(Xt xt) implements InFlight {}

  /** The request's xT has committed. A sponsored transaction stays here until it is mined. */
  public record Committed(Xt xt) implements State {}

  /** The order was refused, or the transaction was mined, replaced or sent to the mempool. */
  public record Ended() implements State {}

  public Relay {
    cost = Map.copyOf(cost);
  }

  public Hash32 id() {
    return request.id();
  }

  public boolean isSponsored() {
    return request.kind() == Kind.SPONSORED;
  }

  /** Returns whether the relayer still has to follow this request. */
  public boolean isOpen() {
    return !(state instanceof Ended) && (isSponsored() || !(state instanceof Committed));
  }

  /** Returns whether this is a sponsored transaction that its wallet must see as pending. */
  public boolean isHeld() {
    return isSponsored() && isOpen() && !(state instanceof Withdrawing);
  }

  /** Returns whether this is an attempt to fill an on-chain order. */
  public boolean isFill() {
    return request.equals(Request.ofFill(id(), request.chain(), request.account()));
  }

  /** Returns whether this is an order whose xT has committed. */
  public boolean hasRun() {
    return !isSponsored() && state instanceof Committed;
  }

  /**
   * Returns whether its user may send it again. Wallets rebroadcast even cancelled transactions.
   */
  boolean mayStartAgain() {
    return !isSponsored() && state instanceof Ended;
  }

  KeyPool.Borrower borrower() {
    return new KeyPool.Borrower(caller, isSponsored());
  }

  Relay after(Setback later) {
    return new Relay(
        request, caller, receivedAt, giveUpAt, aborts, cost, state, setback.then(later), version);
  }

  Relay nextVersion() {
    return new Relay(
        request, caller, receivedAt, giveUpAt, aborts, cost, state, setback, version + 1);
  }

  /** Returns the xT that is in flight or has committed. */
  public Optional<Xt> xt() {
    return switch (state) {
      case InFlight it -> Optional.of(it.xt());
      case Committed(var xt) -> Optional.of(xt);
      case Waiting _, Ended _ -> Optional.empty();
    };
  }
}
