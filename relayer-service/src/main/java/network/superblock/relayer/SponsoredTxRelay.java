package network.superblock.relayer;

import java.math.BigInteger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.protocol.queue.RequestLimits;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.Relay;
import network.superblock.relayer.domain.RelayEvent;
import network.superblock.relayer.domain.RelayLifecycle;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.jsonrpc.RollupNodes.LocalOutcome;
import network.superblock.relayer.postgres.RelayRepository;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.postgres.ReadPool;
import network.superblock.service.security.Caller;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Gets a wallet's transaction mined: in a sponsored xT if it calls another rollup, otherwise
 * through the mempool. Blocking and thread-safe. See docs/apps/sending.md.
 */
@Component
final class SponsoredTxRelay {

  private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(5);
  private static final int CAPACITY = 1_024;

  /** A caller's transactions must stay below the free capacity divided by this. */
  private static final int SHARES = 16;

  private static final int REPLACEMENT_PERCENT = 110;
  private static final Logger log = LoggerFactory.getLogger(SponsoredTxRelay.class);

  private final Sponsor sponsor;
  private final RollupNodes nodes;
  private final Outbox outbox;
  private final RelayRepository table;
  private final SuperblockClient network;
  private final InstantSource clock;

  SponsoredTxRelay(
      Sponsor sponsor,
      RollupNodes nodes,
      Outbox outbox,
      RelayRepository table,
      SuperblockClient network,
      InstantSource clock) {
    this.sponsor = sponsor;
    this.nodes = nodes;
    this.outbox = outbox;
    this.table = table;
    this.network = network.withTimeout(QUEUE_TIMEOUT);
    this.clock = clock;
  }

  /**
   * Forwards a wallet's transaction to the mempool or stores it for sponsoring in an xT. Throws a
   * {@link JsonRpcException} if it is rejected.
   */
  void send(Caller caller, ChainId chain, SignedTransaction signed) {
    var request =
        new Relay.Request(
            signed.hash(),
            Relay.Kind.SPONSORED,
            chain,
            signed.sender(),
            BigInteger.valueOf(signed.nonce()));
    var lock = outbox.lockOf(request);
    lock.lock();
    try {
      receive(
          caller,
          RelayLifecycle.receive(request, caller.name().value(), Optional.empty(), clock.instant()),
          signed);
    } finally {
      lock.unlock();
    }
  }

  /** Finds a sponsored transaction that is pending in the relayer. */
  Optional<SignedTransaction> find(ChainId chain, Hash32 hash) {
    return outbox
        .open(hash)
        .filter(it -> it.isHeld() && it.request().chain().equals(chain))
        .flatMap(it -> sponsor.limited(() -> stored(it)));
  }

  /**
   * Returns the node's pending nonce, advanced past the transactions that the relayer holds and
   * those queued after them in the mempool. Needs Postgres only if the relayer holds one.
   */
  long pendingNonce(ChainId chain, Address account, LongSupplier ofNode) {
    // Look at the held transactions before the node's pending nonce, so that a transaction
    // forwarded to the mempool in between is not missed.
    var hasLoaded = outbox.hasLoaded();
    var held = outbox.heldBy(chain, account);
    var next = ofNode.getAsLong();
    if (hasLoaded && held.isEmpty()) {
      return next;
    }
    var taken = sponsor.limited(() -> takenNonces(chain, account, next, held));
    return LongStream.iterate(next, it -> it + 1)
        .filter(it -> !taken.contains(it))
        .findFirst()
        .orElseThrow();
  }

  /** Lists an account's nonces from {@code first} on that the relayer knows to be taken. */
  private Set<Long> takenNonces(ChainId chain, Address account, long first, List<Relay> held) {
    var taken = new HashSet<Long>();
    ReadPool.run(table.transactionNonces(chain, account, first)).toStream().forEach(taken::add);
    for (var relay : held) {
      // A transaction's own EIP-7702 authorizations use the nonces that follow it.
      if (!taken.contains(relay.request().nonce().longValue() + 1)) {
        stored(relay).ifPresent(signed -> signed.senderNonces(chain).forEach(taken::add));
      }
    }
    return taken;
  }

  /** Applies an event to a stored transaction, and runs the effect that follows. */
  void advance(Relay before, RelayEvent event) {
    var step = outbox.advance(before, event);
    switch (step.effect()) {
      case SIGN -> retry(step.relay());
      case FORWARD -> forward(step.relay(), stored(step.relay()).orElseThrow());
      case READ_RECEIPTS -> sponsor.settle(step.relay());
      case NONE, SUBMIT, CANCEL -> {}
    }
    if (before.state() instanceof Relay.Relaying(var xt)
        && event instanceof RelayEvent.Reported(var status)
        && step.relay().state() instanceof Relay.Waiting) {
      var reason = status == StatusName.ABORTED ? network.xts().get(xt.id()).reason() : null;
      outbox.explain(before, reason == null ? notInTime() : Sponsor.failureOf(reason));
    }
  }

  private void receive(Caller caller, Relay relay, SignedTransaction signed) {
    var chain = relay.request().chain();
    // Read the sender's nonce before simulating. In the opposite order, the sender's previous
    // transaction could be mined in between, and a simulation that failed only for lack of it would
    // be taken as final.
    var account = nodes.stateOf(chain, signed.sender());
    var gap = signed.nonce() - account.nonce();
    var alone = gap < 0 ? LocalOutcome.SUCCEEDS : nodes.run(chain, signed);
    // Behind a nonce gap, the node skips the sender's own authorization, so its code has not run.
    var mayCross =
        alone.needsXt()
            || ((alone == LocalOutcome.FAILS || !signed.body().authorizations().isEmpty())
                && gap > 0
                && caller.maySubmit()
                && sponsor.covers(signed.body()));
    var held = outbox.heldBy(chain, signed.sender());
    var sameNonce =
        held.stream()
            .filter(it -> gap >= 0 && it.request().nonce().equals(relay.request().nonce()))
            .toList();
    if (mayCross || !sameNonce.isEmpty()) {
      sponsor.runLimited(() ->
          replace(
              sameNonce,
              caller,
              relay,
              signed,
              mayCross ? Optional.of(account) : Optional.empty()));
      return;
    }
    nodes.sendToMempool(chain, signed);
    if (gap >= 0 && !held.isEmpty()) {
      try {
        sponsor.runLimited(() -> remember(relay));
      } catch (JsonRpcException e) {
        log.debug("the pending nonce will omit {}: {}", signed.hash(), e.getMessage());
      }
    }
  }

  /**
   * Takes a transaction in place of the held ones with its nonce, of which there may be none.
   *
   * @param account its sender's nonce and balance; empty if it needs no xT
   */
  private void replace(
      List<Relay> sameNonce,
      Caller caller,
      Relay relay,
      SignedTransaction signed,
      Optional<AccountStates.State> account) {
    if (!outbox.isCurrent()) {
      throw new UnavailableException("the outbox is out of date");
    }
    if (sameNonce.stream().anyMatch(it -> it.id().equals(relay.id()))) {
      return;
    }
    sameNonce.forEach(it -> requireOutbid(it, signed.body()));
    Optional<Sponsor.Wrapped> xt = Optional.empty();
    // Never sponsor the same transaction twice, because wallets rebroadcast even cancelled ones.
    if (account.isEmpty() || isKnown(relay)) {
      if (account.isPresent()) {
        requireNoEffectAlone(relay.request().chain(), signed);
      }
      nodes.sendToMempool(relay.request().chain(), signed);
      remember(relay);
    } else {
      WalletRpc.requireSubmitRole(caller);
      sponsor.requireSponsored(signed.body());
      xt = hold(relay, signed, account.get());
    }
    sameNonce.forEach(it -> outbox.advance(it, new RelayEvent.Replaced()));
    xt.ifPresent(this::submit);
  }

  /** Stores the nonce of a transaction in the mempool, so that the pending nonce can skip it. */
  private void remember(Relay relay) {
    if (!isKnown(relay)) {
      var _ = outbox.advance(relay, new RelayEvent.Forwarded());
    }
  }

  private boolean isKnown(Relay relay) {
    return table.findById(relay.id()).blockOptional().isPresent();
  }

  private void requireOutbid(Relay held, Transaction body) {
    if (held.state() instanceof Relay.Committed) {
      throw JsonRpcException.refused("nonce too low: " + held.id() + " has committed");
    }
    var old = stored(held).orElseThrow().body();
    if (!outbids(body.feeCap(), old.feeCap()) || !outbids(body.tipCap(), old.tipCap())) {
      throw JsonRpcException.refused("replacement transaction underpriced");
    }
  }

  /**
   * Returns whether a gas price is high enough to replace a pending transaction. The threshold is
   * rounded down as in geth, because wallets often offer exactly geth's minimum.
   */
  private static boolean outbids(Wei price, Wei old) {
    var least = old.times(REPLACEMENT_PERCENT).amount().divide(BigInteger.valueOf(100));
    return price.compareTo(old) > 0 && price.amount().compareTo(least) >= 0;
  }

  /** Validates a wallet's transaction as a mempool would, and stores it for sponsoring. */
  private Optional<Sponsor.Wrapped> hold(
      Relay relay, SignedTransaction signed, AccountStates.State account) {
    var gap = signed.nonce() - account.nonce();
    var body = signed.body();
    require(gap <= RequestLimits.MAX_NONCE_GAP, "nonce too high");
    require(signed.raw().size() <= RequestLimits.MAX_BYTES, "oversized data");
    require(body.gasLimit() >= body.minimumGas(), "intrinsic gas too low");
    require(
        body.tipCap().compareTo(body.feeCap()) <= 0,
        "max priority fee per gas higher than max fee per gas");
    require(!body.tipCap().equals(Wei.ZERO), "transaction underpriced: a mempool wants a tip");
    var balance = account.balance();
    Sponsor.requireFunds(balance, body.maxCost());
    // A transaction behind a nonce gap may never execute and so costs a spammer nothing. Accept it
    // only while the relayer is under half its capacity.
    var count = outbox.countSponsored(relay.caller());
    var free = (gap > 0 ? CAPACITY / 2 : CAPACITY) - count.total();
    if (SHARES * count.own() >= free) {
      throw JsonRpcException.limitExceeded(
          "the relayer holds too many of your transactions; wait for them");
    }
    if (gap > 0) {
      outbox.hold(relay, signed.raw());
      return Optional.empty();
    }
    return Optional.of(sponsor.wrap(relay, signed, balance));
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw JsonRpcException.refused(otherwise);
    }
  }

  private void submit(Sponsor.Wrapped stored) {
    try {
      var _ = outbox.submit(stored.relay(), stored.xt());
    } catch (ApiException e) {
      log.debug("the xT of {} will be submitted again: {}", stored.relay().id(), e.getMessage());
    }
  }

  /** Simulates a transaction whose nonce is next, and sends it to the mempool or in an xT. */
  private void retry(Relay relay) {
    var chain = relay.request().chain();
    var signed = stored(relay).orElseThrow();
    try {
      if (nodes.run(chain, signed).needsXt()) {
        submit(sponsor.wrap(relay, signed, nodes.stateOf(chain, signed.sender()).balance()));
      } else {
        forward(relay, signed);
      }
    } catch (JsonRpcException e) {
      outbox.explain(relay, e);
      if (!e.isTemporary()) {
        var _ = outbox.advance(relay, new RelayEvent.Failed());
      }
    }
  }

  /**
   * Rejects a transaction that would take effect in the mempool without its cross-rollup call. An
   * EIP-7702 delegation does so even if the call reverts.
   */
  private void requireNoEffectAlone(ChainId chain, SignedTransaction signed) {
    var alone = nodes.run(chain, signed);
    require(
        signed.body().authorizations().isEmpty() ? alone != LocalOutcome.CATCHES : !alone.needsXt(),
        "this transaction got no xT, and would take effect without its cross-rollup call; replace or cancel it");
  }

  private void forward(Relay relay, SignedTransaction signed) {
    try {
      requireNoEffectAlone(relay.request().chain(), signed);
      nodes.sendToMempool(relay.request().chain(), signed);
      var _ = outbox.advance(relay, new RelayEvent.Forwarded());
    } catch (JsonRpcException e) {
      if (!e.isTemporary()) {
        var _ = outbox.advance(relay, new RelayEvent.NotForwarded());
      }
    }
  }

  private static JsonRpcException notInTime() {
    return JsonRpcException.refused(
        "its xT did not commit in time; its fees may be too low, or the network too busy");
  }

  /** Reads a held transaction from Postgres. Returns empty if it has just ended. */
  private Optional<SignedTransaction> stored(Relay relay) {
    return new TransactionDecoder(relay.request().chain()).decode(outbox.requestOf(relay))
            instanceof TransactionDecoding.Decoded(var signed)
        ? Optional.of(signed)
        : Optional.empty();
  }
}
