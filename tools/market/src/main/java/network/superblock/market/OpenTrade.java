package network.superblock.market;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.LegReport;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtException;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.market.Trade.Outcome;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;

/**
 * Drives a simulated user's trade to completion. A request that got no response may still have
 * taken effect, so once the trade is signed, only a definitive response ends it.
 */
final class OpenTrade {

  private static final long FIRST_PAUSE_MILLIS = 250;
  private static final long LONGEST_PAUSE_MILLIS = 2_000;

  private final SuperblockClient network;
  private final TraderRole role;
  private final boolean missesMinimum;
  private final Instant sentAt;
  private final BooleanSupplier isWanted;
  private final List<String> setbacks = new CopyOnWriteArrayList<>();
  private volatile Optional<XtId> lastXt = Optional.empty();
  private Optional<Instant> firstRejectedAt = Optional.empty();
  private long pauseMillis = FIRST_PAUSE_MILLIS;
  private int attempts;
  private long gas;

  /**
   * Starts a simulated user's trade. Until the network accepts the trade, the user keeps retrying
   * as long as {@code isWanted} returns true.
   */
  OpenTrade(
      SuperblockClient network,
      TraderRole role,
      boolean missesMinimum,
      Instant sentAt,
      BooleanSupplier isWanted) {
    this.network = network;
    this.role = role;
    this.missesMinimum = missesMinimum;
    this.sentAt = sentAt;
    this.isWanted = isWanted;
  }

  boolean missesMinimum() {
    return missesMinimum;
  }

  /**
   * Submits a simulated user's self-signed xT, and waits for its outcome.
   *
   * @param signer prepares and signs the xT; not called again once it has returned one
   */
  Trade send(Supplier<XtRequest> signer) throws InterruptedException {
    do {
      Optional<XtRequest> xt;
      try {
        xt = withBackOff(signer);
      } catch (XtException.WouldFail e) {
        setbacks.add("would-fail" + describe(e.reason()));
        return end(Outcome.REFUSED);
      } catch (ApiException e) {
        if (givesUpAfter(e)) {
          return end(Outcome.REFUSED);
        }
        continue;
      }
      return end(xt.isPresent() ? submit(xt.get()) : Outcome.ABANDONED);
    } while (isWanted.getAsBoolean());
    return end(Outcome.ABANDONED);
  }

  /**
   * Posts an order until one of its xTs commits or the relayer rejects it. Calls {@code onXt} for
   * each xT that the relayer reports.
   */
  Trade relay(SignedOrder order, Consumer<XtId> onXt) throws InterruptedException {
    while (true) {
      try {
        var response = withBackOff(() -> network.relayer().relay(order));
        if (response.isEmpty()) {
          return end(Outcome.ABANDONED);
        }
        var xt = requireNonNull(response.get().getBody()).xtId();
        onXt.accept(xt);
        if (follow(xt) == Outcome.COMMITTED) {
          return end(Outcome.COMMITTED);
        }
        pause();
      } catch (ApiException e) {
        if (givesUpAfter(e)) {
          return end(Outcome.REFUSED);
        }
      }
    }
  }

  /** Resends a sponsored transaction, as a wallet does, until it has a receipt or is rejected. */
  Trade sendSponsored(NodeClient wallet, Supplier<SignedTransaction> signer)
      throws InterruptedException {
    SignedTransaction signed;
    try {
      signed = signer.get();
    } catch (NodeException _) {
      setbacks.add("no estimate");
      return end(Outcome.REFUSED);
    }
    while (true) {
      try {
        var receipt = wallet.receipt(signed.hash());
        if (receipt.isEmpty() && !isAccepted(wallet, signed)) {
          return end(Outcome.REFUSED);
        }
        if (receipt.isPresent()) {
          // A sponsored transaction can have a receipt before the queue knows that its xT
          // committed. So wait for the queue to report the outcome of the newest xT that contains
          // it.
          var newest = network.xts().withHash(signed.hash(), null).items().stream().findFirst();
          return end(newest.isPresent() ? follow(newest.get().xtId()) : Outcome.FAILED);
        }
      } catch (NodeException | ApiException _) {
        setbacks.add("no response");
      }
      pause();
    }
  }

  private static boolean isAccepted(NodeClient wallet, SignedTransaction signed) {
    try {
      wallet.send(signed.raw());
      return true;
    } catch (NodeException.Refused _) {
      return !wallet.call("eth_getTransactionByHash", signed.hash().toString()).isNull();
    }
  }

  /**
   * Submits an xT and reads the outcome from its events. A rejected submission is not conclusive,
   * because the queue may have accepted an earlier request whose response was lost.
   */
  private Outcome submit(XtRequest xt) throws InterruptedException {
    while (true) {
      try {
        var _ = withBackOff(() -> network.xts().submit(XtSubmission.of(xt)));
        break;
      } catch (ApiException e) {
        if (givesUpAfter(e)) {
          break;
        }
      }
    }
    return follow(xt.id());
  }

  private Outcome follow(XtId xt) throws InterruptedException {
    lastXt = Optional.of(xt);
    while (true) {
      try {
        var stream =
            network.events(xt).takeUntil(it -> it.status().wasCommitted() || it.hasEnded());
        var events = requireNonNull(stream.collectList().block());
        events.forEach(this::count);
        return events.getLast().status().wasCommitted() ? Outcome.COMMITTED : Outcome.FAILED;
      } catch (ApiException e) {
        if (givesUpAfter(e)) {
          return Outcome.REFUSED;
        }
      }
    }
  }

  private void count(EventReport event) {
    if (event.status() == StatusName.STARTED) {
      attempts++;
    } else if (event.results() != null) {
      gas =
          event.results().stream()
              .flatMap(leg -> leg.transactions().stream())
              .mapToLong(LegReport.TransactionReport::gasUsed)
              .sum();
    } else if (!event.status().wasCommitted() && (event.hasEnded() || event.reason() != null)) {
      setbacks.add(event.event() + describe(event.reason()));
    }
  }

  /** Records a failed request. Returns true if the failure is permanent; otherwise backs off. */
  private boolean givesUpAfter(ApiException failure) throws InterruptedException {
    if (failure instanceof ApiException.Refused refused) {
      setbacks.add(refused.problem().name() + describe(refused.problem().reason()));
      if (!refused.isTemporary()) {
        return true;
      }
    } else {
      setbacks.add(failure.isTemporary() ? "no response" : "bad response");
    }
    pause();
    return false;
  }

  /** Makes a request with back-off. Returns empty if the user gives up after an overload error. */
  private <T> Optional<T> withBackOff(Supplier<T> call) {
    return network.withBackOff(() -> {
      if (firstRejectedAt.isPresent() && !isWanted.getAsBoolean()) {
        return Optional.empty();
      }
      try {
        return Optional.of(call.get());
      } catch (ApiException.Refused refusal) {
        var isForLoad = refusal.is("overloaded") || refusal.is("relayer-busy");
        if (isForLoad && firstRejectedAt.isEmpty()) {
          firstRejectedAt = Optional.of(Instant.now());
          setbacks.add(refusal.problem().name());
        }
        throw refusal;
      }
    });
  }

  /** Sleeps with exponential back-off and jitter, so that users do not retry simultaneously. */
  private void pause() throws InterruptedException {
    Thread.sleep(ThreadLocalRandom.current().nextLong(pauseMillis / 2, pauseMillis));
    pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
  }

  private Trade end(Outcome outcome) {
    return new Trade(
        role,
        missesMinimum,
        sentAt,
        firstRejectedAt,
        Instant.now(),
        outcome,
        lastXt,
        attempts,
        gas,
        setbacks);
  }

  private static String describe(@Nullable XtReason reason) {
    if (reason == null) {
      return "";
    }
    return " " + reason.kind() + (reason.cause() == null ? "" : " " + reason.cause());
  }

  @Override
  public String toString() {
    return "a trade since %s, with the xT %s, after %s"
        .formatted(
            sentAt,
            lastXt.map(XtId::toString).orElse("unknown"),
            setbacks.stream().distinct().toList());
  }
}
