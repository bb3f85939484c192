package network.superblock.xtqueue.admission;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import network.superblock.protocol.queue.CallerName;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The rules of docs/policy/order.md, "Overload". No turn of these tests ends by itself. */
class QuotePacerTest {

  private final QuotePacer pacer =
      new QuotePacer(2, 1, Duration.ofSeconds(1), VirtualTimeScheduler.create());

  @AutoClose("dispose")
  private final Disposable.Composite endless = Disposables.composite();

  @Test
  void aQuoteWaitsUntilAPermitIsFree() {
    var first = startEndless("first");
    startEndless("second");

    var third = quote("third");
    assertThat(third).isNotDone();

    first.dispose();
    assertThat(third).succeedsWithin(TIMEOUT).isEqualTo("ran");
  }

  @Test
  void callersWithoutAKeyTakeNoPermitFromThoseWithOne() {
    startEndless("first");
    startEndless("second");

    assertThat(quote("key shop")).succeedsWithin(TIMEOUT).isEqualTo("ran");
  }

  @Test
  void oneCallerLeavesAPermitToTheOthersAndIsRefusedOnceTheQueueIsFull() {
    startEndless("greedy");
    startEndless("greedy");

    assertThat(quote("greedy")).succeedsWithin(TIMEOUT).isEqualTo("refused");
    assertThat(quote("other")).succeedsWithin(TIMEOUT).isEqualTo("ran");
  }

  private Disposable startEndless(String caller) {
    var quote = pacer.run(CallerName.parse(caller), Mono.never(), Mono.empty()).subscribe();
    endless.add(quote);
    return quote;
  }

  private CompletableFuture<String> quote(String caller) {
    return pacer.run(CallerName.parse(caller), Mono.just("ran"), Mono.just("refused")).toFuture();
  }
}
