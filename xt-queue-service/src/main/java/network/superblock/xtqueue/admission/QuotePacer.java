package network.superblock.xtqueue.admission;

import java.time.Duration;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.jsonrpc.FairCalls;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * Spaces out new quotes during an overload. Each commit lets a burst of them in, which would
 * otherwise take the processor from the next bundle and make it late. Thread-safe. See
 * docs/policy/order.md, "Overload".
 */
public final class QuotePacer {

  private final Duration turn;
  private final Scheduler clock;
  private final FairCalls keys;
  private final FairCalls addresses;

  /**
   * Creates a pacer in which callers with and without an API key compete only among themselves.
   *
   * @param permits how many quotes of each kind of caller have their turn at a time
   * @param maxWaiting how many more may wait
   * @param turn how long a quote keeps its permit at most; a slower one continues without it
   */
  public QuotePacer(int permits, int maxWaiting, Duration turn, Scheduler clock) {
    this.clock = clock;
    this.turn = turn;
    this.keys =
        FairCalls.withShortQueue("quote-turn", permits, maxWaiting, turn.dividedBy(5))
            .timedBy(clock);
    this.addresses =
        FairCalls.withShortQueue("quote-turn", permits, maxWaiting, turn.dividedBy(5))
            .timedBy(clock);
  }

  /**
   * Starts a quote when it is the caller's turn.
   *
   * @param refusal the result if too many quotes are waiting, or the wait takes two turns
   */
  public <T> Mono<T> run(CallerName caller, Mono<T> quote, Mono<T> refusal) {
    return Mono.defer(() -> {
      var granted = Sinks.<Mono<T>>one();
      var ended = Sinks.<Boolean>one();
      var permit =
          queueOf(caller.isAnonymous())
              .run(
                  caller.value(),
                  () -> {
                    var turnEnded =
                        ended.asMono().timeout(turn, Mono.just(false), clock).toFuture();
                    var _ = granted.tryEmitValue(quote);
                    return turnEnded.get();
                  },
                  // The caller counts as busy for as long again, so it gets no reserved permit.
                  took -> took);
      var refused = permit.then(Mono.<Mono<T>>never()).onErrorReturn(refusal);
      return Mono.firstWithSignal(granted.asMono(), refused)
          .timeout(turn.multipliedBy(2), Mono.just(refusal), clock)
          .flatMap(next -> next)
          .doFinally(_ -> {
            var _ = ended.tryEmitValue(true);
          });
    });
  }

  /** Returns whether even a new caller of this kind would be refused now. */
  public boolean isSaturated(boolean isAnonymous) {
    return queueOf(isAnonymous).isSaturated();
  }

  private FairCalls queueOf(boolean isAnonymous) {
    return isAnonymous ? addresses : keys;
  }
}
