package network.superblock.xtqueue.simulation;

import static java.util.stream.Collectors.groupingBy;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.simulation.AccountsJson;
import network.superblock.xtqueue.QueueMeters;
import network.superblock.xtqueue.domain.mempool.NonceUse;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Reads nonces and balances from the rollups' sequencers. Each rollup has one call in flight, and
 * requests that arrive meanwhile are batched into the next. Nothing is cached, so recent
 * transactions and transfers are visible. Thread-safe.
 */
@Component
public final class AccountReader {

  /**
   * The minimum time to collect nonce and balance lookups into one call to a sequencer. Batching
   * pays off because each call, and the database transaction that follows it, is expensive.
   */
  private static final Duration MIN_LINGER = Duration.ofMillis(20);

  private static final Duration MAX_LINGER = Duration.ofMillis(250);

  /** Account lookups are batched this many ms longer for each ms that a sequencer slows down. */
  private static final int LINGER_PER_DELAY = 10;

  private static final int BATCH_THRESHOLD = 32;
  private static final int MAX_WAITING = 8192;

  private record AccountRequest(
      List<Address> accounts, CompletableFuture<AccountStates> response) {}

  private final SequencerClients sequencers;
  private final QueueMeters meters;
  private final Duration timeout;
  private final Map<ChainId, Batcher> batchers = new ConcurrentHashMap<>();

  AccountReader(
      SequencerClients sequencers, QueueMeters meters, Optional<XtSimulator.Timeouts> timeouts) {
    this.sequencers = sequencers;
    this.meters = meters;
    this.timeout = timeouts.map(XtSimulator.Timeouts::call).orElse(Duration.ofSeconds(1));
  }

  /**
   * Reads the nonces and balances of an xT's senders within a second, omitting rollups that are
   * down, slow or respond incorrectly. Fails if a rollup has too many pending lookups.
   *
   * @param uses must refer only to registered chains
   */
  public Mono<AccountStates> read(List<NonceUse> uses) {
    var byChain =
        uses.stream().map(NonceUse::account).distinct().collect(groupingBy(Account::chain));
    return Flux.fromIterable(byChain.entrySet())
        .flatMap(leg -> read(leg.getKey(), leg.getValue()))
        .collectList()
        .map(AccountStates::of);
  }

  private Mono<AccountStates> read(ChainId chain, List<Account> accounts) {
    var request =
        new AccountRequest(
            accounts.stream().map(Account::signer).toList(), new CompletableFuture<>());
    batchers.computeIfAbsent(chain, Batcher::new).add(request);
    // A timeout cancels this account lookup, so it is left out of the next sequencer call.
    return Mono.fromFuture(request.response())
        .timeout(timeout, Mono.just(AccountStates.UNKNOWN))
        .doOnNext(states -> meters.accountsRead(chain, !states.states().isEmpty()));
  }

  /** Batches the pending nonce and balance lookups for one rollup. */
  private final class Batcher {

    private final ChainId chain;
    private final Queue<AccountRequest> requests = new ArrayDeque<>();
    private int waiting;
    private boolean isCalling;
    private boolean isLingering;
    private long fastestNanos = Long.MAX_VALUE;
    private Duration linger = MIN_LINGER;

    Batcher(ChainId chain) {
      this.chain = chain;
    }

    synchronized void add(AccountRequest request) {
      if (waiting + request.accounts().size() > MAX_WAITING) {
        throw new UnavailableException(
            "too many account reads are pending for the sequencer of chain " + chain);
      }
      requests.add(request);
      waiting += request.accounts().size();
      callIfDue();
    }

    private synchronized void callIfDue() {
      if (isCalling || (isLingering && waiting < BATCH_THRESHOLD)) {
        return;
      }
      var batch = takeBatch();
      if (batch.isEmpty()) {
        return;
      }
      isCalling = true;
      if (!isLingering) {
        isLingering = true;
        Mono.delay(linger).subscribe(_ -> lingerElapsed());
      }
      var began = System.nanoTime();
      call(batch.stream().flatMap(each -> each.accounts().stream()).distinct().toList())
          // Complete the account lookups on another thread, so their callbacks run without the
          // lock.
          .publishOn(Schedulers.parallel())
          .subscribe(states -> {
            called(System.nanoTime() - began, !states.states().isEmpty());
            batch.forEach(each -> each.response().complete(only(each.accounts(), states)));
          });
    }

    private List<AccountRequest> takeBatch() {
      var batch = new ArrayList<AccountRequest>();
      var remaining = AccountsJson.MAX_ACCOUNTS;
      while (!requests.isEmpty() && requests.element().accounts().size() <= remaining) {
        var request = requests.remove();
        waiting -= request.accounts().size();
        if (!request.response().isDone()) {
          batch.add(request);
          remaining -= request.accounts().size();
        }
      }
      return batch;
    }

    private Mono<AccountStates> call(List<Address> accounts) {
      var request = AccountsJson.request(accounts);
      return sequencers
          .ask(
              chain,
              Requester.QUEUE,
              rpc ->
                  AccountsJson.states(chain, accounts, rpc.forward(AccountsJson.METHOD, request)))
          .onErrorReturn(AccountStates.UNKNOWN);
    }

    private AccountStates only(List<Address> accounts, AccountStates all) {
      var states = new HashMap<Account, AccountStates.State>();
      for (var signer : accounts) {
        var account = new Account(chain, signer);
        all.stateOf(account).ifPresent(state -> states.put(account, state));
      }
      return new AccountStates(all.prices(), states);
    }

    /**
     * Records that a batch of account lookups has ended, and sets how long to collect the next
     * batch. The slower the sequencer's response compared with its fastest, the longer that time.
     */
    private synchronized void called(long nanos, boolean hasResponse) {
      if (hasResponse) {
        fastestNanos = Math.min(fastestNanos, nanos);
        var wanted = LINGER_PER_DELAY * (nanos - fastestNanos);
        linger = Duration.ofNanos(Math.clamp(wanted, MIN_LINGER.toNanos(), MAX_LINGER.toNanos()));
      }
      isCalling = false;
      callIfDue();
    }

    private synchronized void lingerElapsed() {
      isLingering = false;
      callIfDue();
    }
  }
}
