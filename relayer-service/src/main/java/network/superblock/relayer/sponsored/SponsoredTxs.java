package network.superblock.relayer.sponsored;

import static java.util.stream.Collectors.toSet;
import static network.superblock.relayer.sponsored.WalletErrors.require;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import network.superblock.api.xt.AdmissionReport;
import network.superblock.client.ApiException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.protocol.queue.RequestLimits;
import network.superblock.relayer.RelayView;
import network.superblock.relayer.RelayerLoop;
import network.superblock.relayer.domain.relay.Outcome;
import network.superblock.relayer.domain.relay.Purpose;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.jsonrpc.RollupNodes.LocalOutcome;
import network.superblock.relayer.postgres.RelayerStore;
import network.superblock.relayer.xts.NetworkFailures;
import network.superblock.relayer.xts.QueueClient;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.security.Caller;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/**
 * Takes a wallet's transaction: for an xT if it calls another rollup, otherwise for the mempool.
 * Methods block, and reject with a {@link JsonRpcException}. Thread-safe. See docs/apps/sending.md.
 */
@Component
public final class SponsoredTxs {

  private static final int REPLACEMENT_PERCENT = 110;
  private static final Logger log = LoggerFactory.getLogger(SponsoredTxs.class);

  private final Semaphore permits = new Semaphore(WalletRpc.CONCURRENCY / 2);
  private final SponsoredXts xts;
  private final RollupNodes nodes;
  private final RelayerLoop loop;
  private final RelayView view;
  private final RelayerStore store;
  private final QueueClient queue;

  public SponsoredTxs(
      SponsoredXts xts,
      RollupNodes nodes,
      RelayerLoop loop,
      RelayView view,
      RelayerStore store,
      QueueClient queue) {
    this.xts = xts;
    this.nodes = nodes;
    this.loop = loop;
    this.view = view;
    this.store = store;
    this.queue = queue;
  }

  /**
   * Runs the part of a wallet's call that needs the queue or Postgres. It may use only half of the
   * wallets' concurrency, so that an outage of either cannot block ordinary JSON-RPC calls.
   */
  <T> T limited(Supplier<T> work) {
    if (!permits.tryAcquire()) {
      throw JsonRpcException.limitExceeded(
          "too many cross-rollup calls are in progress; try again");
    }
    try {
      return work.get();
    } catch (DataAccessException | UnavailableException | ApiException e) {
      throw WalletErrors.of(NetworkFailures.of(e));
    } finally {
      permits.release();
    }
  }

  /** Finds a sponsored transaction that is pending in the relayer. */
  Optional<SignedTransaction> find(ChainId chain, Hash32 hash) {
    return view.find(hash)
        .filter(it -> it.isHeld() && it.request().chain().equals(chain))
        .flatMap(it -> limited(() -> xts.stored(it)));
  }

  /**
   * Returns the node's pending nonce, advanced past the transactions that the relayer holds and
   * those queued after them in the mempool. Needs Postgres only if the relayer holds one.
   */
  long pendingNonce(ChainId chain, Address account, LongSupplier ofNode) {
    // Look at the held transactions before the node's pending nonce, so that a transaction
    // forwarded to the mempool in between is not missed.
    var hasLoaded = view.hasLoaded();
    var held = view.heldBy(chain, account);
    var next = ofNode.getAsLong();
    if (hasLoaded && held.isEmpty()) {
      return next;
    }
    var taken = limited(() -> takenNonces(chain, account, next, held));
    return LongStream.iterate(next, it -> it + 1)
        .filter(it -> !taken.contains(it))
        .findFirst()
        .orElseThrow();
  }

  /** Lists an account's nonces from {@code first} on that the relayer knows to be taken. */
  private Set<Long> takenNonces(ChainId chain, Address account, long first, List<Relay> held) {
    var taken = new HashSet<>(store.transactionNonces(chain, account, first));
    for (var relay : held) {
      // A transaction's own EIP-7702 authorizations use the nonces that follow it.
      if (!taken.contains(relay.request().nonce().longValue() + 1)) {
        xts.stored(relay).ifPresent(signed -> signed.senderNonces(chain).forEach(taken::add));
      }
    }
    return taken;
  }

  /** Forwards a wallet's transaction to the mempool, or has it stored for an xT. */
  void send(Caller caller, ChainId chain, SignedTransaction signed) {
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
                && xts.objectionTo(signed.body()).isEmpty());
    var held = gap < 0 ? List.<Relay>of() : view.heldBy(chain, signed.sender());
    var sameNonce =
        held.stream().filter(it -> it.request().nonce().longValue() == signed.nonce()).toList();
    var submission = new Submission(caller, chain, signed, account, sameNonce);
    if (mayCross || !sameNonce.isEmpty()) {
      var _ = limited(() -> submission.send(mayCross));
      return;
    }
    nodes.sendToMempool(chain, signed);
    if (!held.isEmpty()) {
      try {
        var _ = limited(() -> submission.pass(Purpose.REMEMBER));
      } catch (JsonRpcException e) {
        log.debug("the pending nonce will omit {}: {}", signed.hash(), e.getMessage());
      }
    }
  }

  /**
   * A transaction that takes the place of the held ones with its nonce, of which there may be none.
   */
  private final class Submission {

    private final Caller caller;
    private final ChainId chain;
    private final SignedTransaction signed;
    private final AccountStates.State account;
    private final List<Relay> sameNonce;

    Submission(
        Caller caller,
        ChainId chain,
        SignedTransaction signed,
        AccountStates.State account,
        List<Relay> sameNonce) {
      this.caller = caller;
      this.chain = chain;
      this.signed = signed;
      this.account = account;
      this.sameNonce = sameNonce;
    }

    Outcome send(boolean mayCross) {
      var purpose = signed.nonce() > account.nonce() ? Purpose.HOLD : Purpose.SPONSOR;
      if (sameNonce.stream().anyMatch(it -> it.id().equals(signed.hash()))) {
        return pass(purpose);
      }
      sameNonce.forEach(this::requireOutbid);
      if (!mayCross) {
        nodes.sendToMempool(chain, signed);
        return pass(Purpose.REMEMBER);
      }
      requireValid();
      // The queue refuses the xT of any other transaction before the wallet gets its response.
      if ((purpose == Purpose.HOLD || !sameNonce.isEmpty())
          && queue.admission().filter(AdmissionReport::paused).isPresent()) {
        throw WalletErrors.of(NetworkFailures.closed("An operator has paused its admission"));
      }
      var outcome = pass(purpose);
      if (!(outcome instanceof Outcome.Ended)) {
        return outcome;
      }
      xts.forward(chain, signed);
      return pass(Purpose.REMEMBER);
    }

    /** Passes the transaction to the domain, and throws unless that has certainly taken it. */
    Outcome pass(Purpose purpose) {
      var name = caller.name().value();
      var request =
          new Relay.Request(
              signed.hash(),
              Relay.Kind.SPONSORED,
              chain,
              signed.sender(),
              BigInteger.valueOf(signed.nonce()));
      var replaces = sameNonce.stream().map(Relay::id).collect(toSet());
      var outcome =
          loop.request(
              new RelayInput.Received(request, name, purpose, replaces),
              xts.sourceOf(name, chain, signed, account.balance()));
      return switch (outcome) {
        case Outcome.Failed(var cause) -> throw WalletErrors.of(cause);
        case Outcome.Unknown(var cause) -> throw WalletErrors.of(cause);
        case Outcome.Relayed _, Outcome.Kept _, Outcome.KeptAborting _, Outcome.Ended _ -> outcome;
      };
    }

    private void requireOutbid(Relay held) {
      require(
          !(held.state() instanceof Relay.Committed),
          "nonce too low: " + held.id() + " has committed");
      var body = signed.body();
      require(
          xts.stored(held).stream()
              .map(SignedTransaction::body)
              .allMatch(old ->
                  outbids(body.feeCap(), old.feeCap()) && outbids(body.tipCap(), old.tipCap())),
          "replacement transaction underpriced");
    }

    /** Validates the transaction as a mempool would. */
    private void requireValid() {
      var body = signed.body();
      WalletRpc.requireSubmitRole(caller);
      xts.objectionTo(body).ifPresent(it -> require(false, it));
      require(signed.nonce() - account.nonce() <= RequestLimits.MAX_NONCE_GAP, "nonce too high");
      require(signed.raw().size() <= RequestLimits.MAX_BYTES, "oversized data");
      require(body.gasLimit() >= body.minimumGas(), "intrinsic gas too low");
      require(
          body.tipCap().compareTo(body.feeCap()) <= 0,
          "max priority fee per gas higher than max fee per gas");
      require(!body.tipCap().equals(Wei.ZERO), "transaction underpriced: a mempool wants a tip");
      WalletErrors.requireFunds(account.balance(), body.maxCost());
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
}
