package network.superblock.relayer;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import network.superblock.api.xt.SignedCancellation;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.binding.CancellationSignature;
import network.superblock.protocol.queue.RequestLimits;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.jsonrpc.RollupNodes.LocalOutcome;
import network.superblock.relayer.postgres.SponsoredTxRepository;
import network.superblock.relayer.postgres.SponsoredTxRepository.SponsoredTxNonce;
import network.superblock.relayer.postgres.SponsoredTxRepository.SponsoredTxRow;
import network.superblock.relayer.postgres.SponsoredTxRepository.Status;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.security.Caller;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/**
 * Gets a wallet's transaction mined: in a sponsored xT if it calls another rollup, otherwise
 * through the mempool. {@link OrderFollower} advances each pending transaction from its persisted
 * state, so a restart needs no separate recovery. Blocking and thread-safe. See
 * docs/apps/wallets.md.
 */
@Component
final class SponsoredTxRelay {

  /** How long the relayer retries a sponsored transaction in xTs before using the mempool. */
  private static final Duration TIME_TO_CROSS = Duration.ofMinutes(1);

  private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(5);
  private static final int CAPACITY = 1_024;
  private static final int REPLACEMENT_PERCENT = 110;
  private static final Logger log = LoggerFactory.getLogger(SponsoredTxRelay.class);

  private record Nonce(ChainId chain, Address account, long value) {}

  /** One lock per account nonce, so that a transaction and its replacement cannot race. */
  private final LoadingCache<Nonce, ReentrantLock> locks =
      Caffeine.newBuilder().weakValues().build(_ -> new ReentrantLock());

  private final Sponsor sponsor;
  private final RollupNodes nodes;
  private final KeyPool keys;
  private final SponsoredTxRepository sponsoredTxs;
  private final SuperblockClient network;
  private final JsonMapper json;
  private final InstantSource clock;

  SponsoredTxRelay(
      Sponsor sponsor,
      RollupNodes nodes,
      KeyPool keys,
      SponsoredTxRepository sponsoredTxs,
      SuperblockClient network,
      JsonMapper json,
      InstantSource clock) {
    this.sponsor = sponsor;
    this.nodes = nodes;
    this.keys = keys;
    this.sponsoredTxs = sponsoredTxs;
    this.network = network.withTimeout(QUEUE_TIMEOUT);
    this.json = json;
    this.clock = clock;
  }

  /**
   * Forwards a wallet's transaction to the mempool or stores it for sponsoring in an xT. Throws a
   * {@link JsonRpcException} if it is rejected.
   */
  void send(Caller caller, ChainId chain, SignedTransaction signed) {
    alone(new Nonce(chain, signed.sender(), signed.nonce()), () -> take(caller, chain, signed));
  }

  /** Checks on a pending sponsored transaction, and sends, fails or completes it as needed. */
  void follow(SponsoredTxNonce due) {
    alone(
        new Nonce(due.chain(), due.account(), due.nonce()),
        () -> held(due.hash()).ifPresent(this::advance));
  }

  /** Finds a sponsored transaction that is pending in the relayer. */
  Optional<SignedTransaction> find(ChainId chain, Hash32 hash) {
    return held(hash).filter(row -> row.chain().equals(chain)).map(SponsoredTxRelay::decode);
  }

  /**
   * Returns the node's pending nonce, advanced past the transactions that the relayer holds and
   * those queued after them in the mempool.
   */
  long pendingNonce(ChainId chain, Address account, LongSupplier ofNode) {
    // Read the relayer's stored transactions before the node's pending nonce, so that a transaction
    // forwarded to the mempool in between is not missed.
    var first = sponsoredTxs.from(chain, account, 0).filter(SponsoredTxNonce::isHeld).blockFirst();
    var next = ofNode.getAsLong();
    if (first != null && first.nonce() <= next) {
      var taken =
          sponsoredTxs.from(chain, account, next).map(SponsoredTxNonce::nonce).toStream().toList();
      while (taken.contains(next)) {
        next++;
      }
    }
    return next;
  }

  private void alone(Nonce nonce, Runnable step) {
    var lock = locks.get(nonce);
    lock.lock();
    try {
      step.run();
    } finally {
      lock.unlock();
    }
  }

  private void take(Caller caller, ChainId chain, SignedTransaction signed) {
    // Read the sender's nonce before simulating. In the opposite order, the sender's previous
    // transaction could be mined in between, and a simulation that failed only for lack of it would
    // be taken as final.
    var mined = nodes.minedNonce(chain, signed.sender());
    var known = sponsoredTxs.from(chain, signed.sender(), mined).toStream().toList();
    var same = known.stream().filter(it -> it.hash().equals(signed.hash())).findFirst();
    if (same.filter(SponsoredTxNonce::isHeld).isPresent()) {
      return;
    }
    var conflicts =
        known.stream()
            .filter(it -> it.isHeld() && it.nonce() == signed.nonce())
            .flatMap(it -> held(it.hash()).stream())
            .toList();
    conflicts.forEach(it -> requireOutbid(it, signed.body()));
    // Never sponsor the same transaction twice, because wallets rebroadcast even cancelled ones. A
    // repeated transaction is treated as an ordinary one, for the mempool.
    var alone =
        same.isPresent() || signed.nonce() < mined
            ? LocalOutcome.SUCCEEDS
            : nodes.run(chain, signed);
    var mayCrossLater =
        alone == LocalOutcome.FAILS
            && signed.nonce() > mined
            && caller.maySubmit()
            && sponsor.covers(signed.body());
    if (alone == LocalOutcome.CROSSES) {
      WalletRpc.requireSubmitRole(caller);
      sponsor.requireSponsored(signed.body());
    }
    Optional<Sponsor.Wrapped> xt = Optional.empty();
    if (alone == LocalOutcome.CROSSES || mayCrossLater) {
      xt = hold(caller.name().value(), chain, signed, signed.nonce() - mined);
    } else {
      nodes.sendToMempool(chain, signed);
      if (known.stream().anyMatch(SponsoredTxNonce::isHeld)) {
        sponsoredTxs
            .add(
                signed.hash(),
                chain,
                signed.sender(),
                signed.nonce(),
                Bytes.EMPTY,
                "",
                Status.ENDED,
                clock.instant())
            .block();
      }
    }
    conflicts.forEach(this::end);
    xt.ifPresent(it -> submit(caller.name().value(), it));
  }

  private static void requireOutbid(SponsoredTxRow conflicting, Transaction body) {
    if (conflicting.status() == Status.COMMITTED) {
      throw JsonRpcException.refused("nonce too low: " + conflicting.hash() + " has committed");
    }
    var old = decode(conflicting).body();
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

  /**
   * Validates a wallet's transaction as a mempool would, and stores it for sponsoring.
   *
   * @param gap how far its nonce is ahead of the account's
   */
  private Optional<Sponsor.Wrapped> hold(
      String caller, ChainId chain, SignedTransaction signed, long gap) {
    var body = signed.body();
    require(gap <= RequestLimits.MAX_NONCE_GAP, "nonce too high");
    require(signed.raw().size() <= RequestLimits.MAX_BYTES, "oversized data");
    require(body.gasLimit() >= body.minimumGas(), "intrinsic gas too low");
    require(
        body.tipCap().compareTo(body.feeCap()) <= 0,
        "max priority fee per gas higher than max fee per gas");
    require(!body.tipCap().equals(Wei.ZERO), "transaction underpriced: a mempool wants a tip");
    var balance = nodes.balance(chain, signed.sender());
    Sponsor.requireFunds(balance, body.maxCost());
    // A transaction behind a nonce gap may never execute and so costs a spammer nothing. Accept it
    // only while the relayer is under half its capacity.
    if (!sponsoredTxs
        .hasCapacityFor(caller, gap > 0 ? CAPACITY / 2 : CAPACITY)
        .blockOptional()
        .orElse(false)) {
      throw JsonRpcException.limitExceeded(
          "the relayer holds too many of your transactions; wait for them");
    }
    var add =
        sponsoredTxs.add(
            signed.hash(),
            chain,
            signed.sender(),
            signed.nonce(),
            signed.raw(),
            caller,
            Status.WAITING,
            clock.instant());
    if (gap > 0) {
      add.block();
      return Optional.empty();
    }
    return wrap(caller, chain, signed, balance, add);
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw JsonRpcException.refused(otherwise);
    }
  }

  private Optional<Sponsor.Wrapped> wrap(
      String caller, ChainId chain, SignedTransaction sponsoredTx, Wei balance, Mono<Void> add) {
    return sponsor.wrap(
        caller,
        chain,
        sponsoredTx,
        balance,
        it -> add.then(start(sponsoredTx.hash(), it)).blockOptional().orElse(false));
  }

  private void submit(String caller, Sponsor.Wrapped stored) {
    Failpoints.reach("relayer.sponsored-tx-stored");
    try {
      network.xts().submitFor(caller, null, XtSubmission.of(stored.xt()));
    } catch (ApiException e) {
      log.debug("the xT {} will be submitted again: {}", stored.xt().id(), e.getMessage());
    }
  }

  private Mono<Boolean> start(Hash32 hash, Sponsor.Wrapped wrapped) {
    return sponsoredTxs
        .start(
            hash,
            wrapped.sender(),
            wrapped.xt().id(),
            wrapped.binding().hash(),
            wrapped.binding().deadline(),
            json.writeValueAsString(XtSubmission.of(wrapped.xt())),
            clock.instant())
        .onErrorReturn(DuplicateKeyException.class, false);
  }

  /** Stops relaying a sponsored transaction, and tries to cancel its xT, which may still commit. */
  private void end(SponsoredTxRow row) {
    if (row.status() == Status.RELAYING) {
      try {
        keys.find(requireNonNull(row.sender()))
            .map(key -> CancellationSignature.sign(requireNonNull(row.binding()), key))
            .ifPresent(it ->
                network.xts().cancel(requireNonNull(row.xt()), new SignedCancellation(it.bytes())));
      } catch (ApiException e) {
        log.debug("the xT of {} was not cancelled: {}", row.hash(), e.getMessage());
      }
    }
    change(row, sponsoredTxs.end(row.hash()));
  }

  private void advance(SponsoredTxRow row) {
    // Check the xT's deadline before reading the sender's nonce. In the opposite order, an xT mined
    // between the two reads would be mistaken for an expired one.
    var deadline = row.status() == Status.WAITING ? Instant.MAX : requireNonNull(row.deadline());
    var isOverdue = clock.instant().isAfter(deadline) && nodes.hasBlockAfter(row.chain(), deadline);
    var mined = nodes.minedNonce(row.chain(), row.account());
    if (mined > row.nonce()) {
      end(row);
    } else if (isOverdue) {
      fail(row, 0, notInTime());
    } else if (row.status() == Status.RELAYING) {
      pollQueue(row);
    } else if (row.status() == Status.WAITING && mined == row.nonce()) {
      route(row);
    } else if (row.status() == Status.WAITING && isTooOld(row)) {
      release(row);
    }
  }

  private void pollQueue(SponsoredTxRow row) {
    var xt = requireNonNull(row.xt());
    var known = network.xts().statuses(List.of(xt));
    if (known.isEmpty()) {
      try {
        network
            .xts()
            .submitFor(row.caller(), null, json.readValue(row.signedXt(), XtSubmission.class));
      } catch (ApiException.Refused e) {
        fail(row, 1, JsonRpcException.refused(NetworkFailures.ofRequest(e).detail()));
      }
    } else if (known.getFirst().status().wasCommitted()) {
      change(row, sponsoredTxs.committed(row.hash()));
    } else if (known.getFirst().status().hasEnded()) {
      var reason = network.xts().get(xt).reason();
      var isAborted = known.getFirst().status() == StatusName.ABORTED;
      fail(
          row,
          isAborted ? 1 : 0,
          isAborted && reason != null ? Sponsor.failureOf(reason) : notInTime());
    }
  }

  private void route(SponsoredTxRow row) {
    var signed = decode(row);
    var isLate =
        row.triedAt() != null && clock.instant().isAfter(row.triedAt().plus(TIME_TO_CROSS));
    if (isLate || row.aborts() >= OrderRelay.MAX_ABORTS) {
      release(row);
      return;
    }
    try {
      if (nodes.run(row.chain(), signed) == LocalOutcome.CROSSES) {
        wrap(
                row.caller(),
                row.chain(),
                signed,
                nodes.balance(row.chain(), row.account()),
                Mono.empty())
            .ifPresent(it -> submit(row.caller(), it));
      } else {
        release(row);
      }
    } catch (JsonRpcException e) {
      fail(row, e.isTemporary() ? 0 : 1, e);
    }
  }

  /** Forwards a transaction to the mempool, retrying a rejection for up to an hour. */
  private void release(SponsoredTxRow row) {
    try {
      nodes.sendToMempool(row.chain(), decode(row));
    } catch (JsonRpcException e) {
      if (e.isTemporary() || !isTooOld(row)) {
        return;
      }
      log.info("the mempool of rollup {} keeps refusing {}", row.chain(), row.hash());
    }
    end(row);
  }

  private boolean isTooOld(SponsoredTxRow row) {
    return clock.instant().isAfter(row.receivedAt().plus(OrderRelay.LONGEST_RELAY));
  }

  private static JsonRpcException notInTime() {
    return JsonRpcException.refused(
        "its xT did not commit in time; its fees may be too low, or the network too busy");
  }

  private void fail(SponsoredTxRow row, int aborts, JsonRpcException why) {
    var data =
        why.data() != null && why.data().matches("0x(\\p{XDigit}{2}){0,1024}")
            ? Bytes.fromHex(why.data())
            : Bytes.EMPTY;
    change(
        row,
        sponsoredTxs.failed(
            row.hash(),
            aborts,
            UntrustedText.clean(why.nodeMessage(), 1_000),
            data,
            clock.instant()));
  }

  /** Persists a sponsored transaction's new status, and frees its xT's relayer key, if any. */
  private void change(SponsoredTxRow row, Mono<Void> update) {
    update.block();
    if (row.status() == Status.RELAYING) {
      keys.useLast(requireNonNull(row.sender()));
    }
  }

  private Optional<SponsoredTxRow> held(Hash32 hash) {
    return sponsoredTxs.findById(hash).blockOptional().filter(row -> row.status() != Status.ENDED);
  }

  private static SignedTransaction decode(SponsoredTxRow row) {
    return ((TransactionDecoding.Decoded) new TransactionDecoder(row.chain()).decode(row.raw()))
        .transaction();
  }
}
