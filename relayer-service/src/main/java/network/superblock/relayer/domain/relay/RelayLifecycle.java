package network.superblock.relayer.domain.relay;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.relay.Relay.Committed;
import network.superblock.relayer.domain.relay.Relay.Ended;
import network.superblock.relayer.domain.relay.Relay.Relaying;
import network.superblock.relayer.domain.relay.Relay.State;
import network.superblock.relayer.domain.relay.Relay.Waiting;
import network.superblock.relayer.domain.relay.Relay.Withdrawing;
import network.superblock.relayer.domain.relay.RelayEvent.Delayed;
import network.superblock.relayer.domain.relay.RelayEvent.Failed;
import network.superblock.relayer.domain.relay.RelayEvent.Forwarded;
import network.superblock.relayer.domain.relay.RelayEvent.Mined;
import network.superblock.relayer.domain.relay.RelayEvent.NeedsNoXt;
import network.superblock.relayer.domain.relay.RelayEvent.NonceRead;
import network.superblock.relayer.domain.relay.RelayEvent.NotAdmitted;
import network.superblock.relayer.domain.relay.RelayEvent.NotForwarded;
import network.superblock.relayer.domain.relay.RelayEvent.Polled;
import network.superblock.relayer.domain.relay.RelayEvent.Replaced;
import network.superblock.relayer.domain.relay.RelayEvent.Reported;
import network.superblock.relayer.domain.relay.RelayEvent.Signed;
import network.superblock.relayer.domain.relay.RelayEvent.Unconfirmed;
import network.superblock.relayer.domain.relay.RelayEvent.Unknown;
import network.superblock.relayer.domain.relay.RelayEvent.Withdrawn;
import network.superblock.relayer.domain.terms.Setback;

/**
 * The state machine of orders and sponsored transactions. The service stores a step's relay before
 * it runs the step's effect, so a restart needs no separate recovery. See
 * docs/operators/relayer.md.
 */
public final class RelayLifecycle {

  /**
   * The shortest delay before a retry after a failure. It lets the state change that caused the
   * failure reach a block, where the retry's simulation can see it.
   */
  public static final Duration RETRY_DELAY = Duration.ofSeconds(3);

  /**
   * How soon a relayer's xT expires, which frees its signing key and lets a stuck request be
   * repriced. Unlike a cancellation, an expiry costs the user no reputation.
   */
  public static final Duration XT_LIFETIME = Duration.ofSeconds(20);

  /** Limits retries after aborts, since an app can pass every simulation yet fail in blocks. */
  public static final int MAX_ABORTS = 2;

  private static final Duration LONGEST_RETRY_DELAY = Duration.ofSeconds(15);
  private static final Duration LONGEST_RELAY = Duration.ofHours(1);

  /** How long a sponsored transaction whose nonce is next may hold up its wallet's later ones. */
  private static final Duration TIME_TO_CROSS = Duration.ofMinutes(1);

  /** The action that the relayer takes after it has stored a step's relay. */
  public enum Effect {
    NONE,
    /** Simulate the request, and sign a new xT for it. */
    SIGN,
    /** Submit the stored xT to the queue. */
    SUBMIT,
    /** Ask the queue to cancel the xT. */
    CANCEL,
    /** Send the transaction to the mempool. */
    FORWARD,
    /** Read the xT's receipts. */
    READ_RECEIPTS
  }

  /** The result of an event. */
  public record Step(Relay relay, Effect effect) {}

  private record When(State state, RelayEvent event) {}

  private final Relay relay;
  private final Instant now;

  private RelayLifecycle(Relay relay, Instant now) {
    this.relay = relay;
    this.now = now;
  }

  /**
   * Returns the relay for a request that has just arrived and is not stored yet.
   *
   * @param ended the request's earlier relay, whose aborts still count
   */
  public static Relay receive(
      Relay.Request request, String caller, Optional<Relay> ended, Instant now) {
    return receive(request, caller, ended, now, now.plus(LONGEST_RELAY));
  }

  /**
   * Returns the relay for one attempt to fill an on-chain order. It ends instead of getting a
   * second xT, because the order's book schedules the attempts.
   */
  public static Relay receiveFill(
      Relay.Request request, String caller, Optional<Relay> ended, Instant now) {
    return receive(request, caller, ended, now, now);
  }

  private static Relay receive(
      Relay.Request request, String caller, Optional<Relay> ended, Instant now, Instant giveUpAt) {
    return new Relay(
        request,
        caller,
        now,
        giveUpAt,
        ended.map(Relay::aborts).orElse(0),
        Map.of(),
        new Waiting(now),
        Setback.NONE,
        ended.map(Relay::version).orElse(0));
  }

  /** Applies an event to a relay. An event that has no meaning in its state changes nothing. */
  public static Step on(Relay relay, RelayEvent event, Instant now) {
    return new RelayLifecycle(relay, now).on(event);
  }

  private Step on(RelayEvent event) {
    return switch (new When(relay.state(), event)) {
      case When(Waiting _, NeedsNoXt _) -> stay(Effect.FORWARD);
      case When(Waiting s, Polled _) when !relay.isSponsored() -> retry(s);
      case When(Waiting _, NonceRead(var next)) when next > nonce() -> end();
      case When(Waiting s, NonceRead(var next)) when next == nonce() || isLate() -> retry(s);
      case When(Waiting _, Signed(var xt, var cost)) ->
          to(new Relaying(xt), giveUpAt(), 0, cost, Effect.SUBMIT);
      case When(Waiting s, Failed _) when relay.isSponsored() ->
          to(s, relay.giveUpAt(), 1, relay.cost(), Effect.NONE);
      case When(Waiting _, Failed _), When(Waiting _, Replaced _), When(Waiting _, Forwarded _) ->
          end();
      case When(Waiting _, NotForwarded _)
          when now.isAfter(relay.receivedAt().plus(LONGEST_RELAY)) ->
          end();

      case When(Relay.InFlight s, Reported(var status)) when status.wasCommitted() ->
          to(new Committed(s.xt()), Effect.NONE);
      case When(Relaying _, Reported(var status)) when status == StatusName.ABORTED ->
          withoutXt(backoff(), 1);
      // An xT that expired or was cancelled only waited, so the next one is due at once.
      case When(Relaying _, Reported(var status)) when status.hasEnded() ->
          withoutXt(new Waiting(now), 0);
      case When(Relaying _, NotAdmitted _) -> withoutXt(backoff(), 0);
      case When(Relaying s, Reported _) -> to(s, Effect.NONE);
      case When(Relaying _, Unknown _), When(Relaying _, Unconfirmed _) -> stay(Effect.SUBMIT);
      case When(Relay.InFlight _, Withdrawn _) -> withoutXt(new Ended(), 0);
      case When(Relaying(var xt), Replaced _) -> to(new Withdrawing(xt), Effect.CANCEL);

      case When(Withdrawing _, Reported(var status)) when status == StatusName.QUEUED ->
          stay(Effect.CANCEL);
      case When(Withdrawing _, Reported(var status)) when status.hasEnded() ->
          withoutXt(new Ended(), 0);
      case When(Withdrawing _, Unknown _) -> withoutXt(new Ended(), 0);

      // A commit is final: the other rollups may have paid, so the transaction must not revert in a
      // mempool, however long its rollup takes. Only a broken xT will never be included.
      case When(Committed _, Reported(var status))
          when relay.isSponsored() && status == StatusName.BROKEN ->
          to(new Waiting(now), now, 0, relay.cost(), Effect.NONE);
      case When(Committed _, Reported(var status))
          when relay.isSponsored() && status.hasReached(StatusName.INCLUDED) ->
          stay(Effect.READ_RECEIPTS);
      case When(Committed _, Mined(var cost)) ->
          to(new Ended(), relay.giveUpAt(), 0, cost, Effect.NONE);
      case When(Committed _, Unknown _) when relay.isSponsored() -> end();

      case When(_, Delayed _),
          When(_, NeedsNoXt _),
          When(_, Unconfirmed _),
          When(_, Withdrawn _),
          When(_, Polled _),
          When(_, NonceRead _),
          When(_, Signed _),
          When(_, Failed _),
          When(_, Reported _),
          When(_, Unknown _),
          When(_, NotAdmitted _),
          When(_, Replaced _),
          When(_, Forwarded _),
          When(_, NotForwarded _),
          When(_, Mined _) ->
          stay(Effect.NONE);
    };
  }

  /** Starts the next attempt if it is due, and schedules the one after it in case it fails. */
  private Step retry(Waiting waiting) {
    if (now.isBefore(waiting.retryAt())) {
      return stay(Effect.NONE);
    }
    var givesUp = isLate() || relay.aborts() >= MAX_ABORTS;
    return givesUp && !relay.isSponsored()
        ? end()
        : to(backoff(), giveUpAt(), 0, relay.cost(), givesUp ? Effect.FORWARD : Effect.SIGN);
  }

  /** Waits for a tenth of the request's age, within the bounds of a retry's delay. */
  private Waiting backoff() {
    var tenth = Duration.between(relay.receivedAt(), now).toMillis() / 10;
    return new Waiting(
        now.plusMillis(Math.clamp(tenth, RETRY_DELAY.toMillis(), LONGEST_RETRY_DELAY.toMillis())));
  }

  /** Returns when to give up on a request that gets an attempt now. */
  private Instant giveUpAt() {
    var soon = now.plus(TIME_TO_CROSS);
    return relay.isSponsored() && soon.isBefore(relay.giveUpAt()) ? soon : relay.giveUpAt();
  }

  private boolean isLate() {
    return !now.isBefore(relay.giveUpAt());
  }

  private long nonce() {
    return relay.request().nonce().longValue();
  }

  /** Leaves an xT that did not commit, and so has cost nothing. */
  private Step withoutXt(State state, int aborts) {
    return to(state, relay.giveUpAt(), aborts, Map.of(), Effect.NONE);
  }

  private Step end() {
    return to(new Ended(), Effect.NONE);
  }

  private Step stay(Effect effect) {
    return new Step(relay, effect);
  }

  private Step to(State state, Effect effect) {
    return to(state, relay.giveUpAt(), 0, relay.cost(), effect);
  }

  private Step to(
      State state, Instant giveUpAt, int aborts, Map<ChainId, Wei> cost, Effect effect) {
    return new Step(
        new Relay(
            relay.request(),
            relay.caller(),
            relay.receivedAt(),
            giveUpAt,
            relay.aborts() + aborts,
            cost,
            state,
            // An xT that is new, or that the queue has, makes the earlier failures obsolete.
            state instanceof Relaying || state instanceof Committed
                ? Setback.NONE
                : relay.setback(),
            relay.version()),
        effect);
  }
}
