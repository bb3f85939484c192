package network.superblock.service.jsonrpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.test.scheduler.VirtualTimeScheduler;

@Timeout(60)
class FairCallsTest {

  private static final Duration NEVER = Duration.ofDays(1);
  private static final Duration TARGET = Duration.ofMillis(100);

  private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
  private final CountDownLatch release = new CountDownLatch(1);
  private final List<String> started = new CopyOnWriteArrayList<>();

  @AfterEach
  void end() {
    release.countDown();
  }

  @Test
  void aNewCallerGoesBeforeAllThatAHogHasQueued() {
    var calls = new FairCalls("test", 1, 1, NEVER);
    var _ = call(calls, "hog");
    var _ = call(calls, "hog");
    var last = call(calls, "hog");
    var _ = call(calls, "honest");

    release.countDown();
    last.join();

    assertThat(started).containsExactly("hog", "honest", "hog", "hog");
  }

  @Test
  void anExtraCooldownHoldsBackOnlyItsCaller() {
    var calls = new FairCalls("test", 1, 1, NEVER);
    calls.run("hog", () -> "first", _ -> NEVER).block();
    var _ = call(calls, "hog");

    assertThat(calls.run("honest", () -> "answer").block()).isEqualTo("answer");
    assertThat(started).isEmpty();
  }

  @Test
  void aSlowCallHoldsItsPermitTwiceAsLongAgainAndItsCallerFiveTimes() throws Exception {
    var calls = FairCalls.paced("test", 1, Duration.ZERO).timedBy(clock);
    release.countDown();
    var slow =
        calls.run(
            "slow",
            () -> {
              clock.advanceTimeBy(Duration.ofSeconds(10));
              return Thread.currentThread();
            });
    // A call's thread reads the clock after it has responded, so the clock waits for that thread.
    slow.toFuture().get().join();
    var again = call(calls, "slow");
    var other = calls.run("other", Thread::currentThread).toFuture();

    clock.advanceTimeBy(Duration.ofSeconds(19));
    assertThat(other).isNotDone();
    clock.advanceTimeBy(Duration.ofSeconds(1));
    other.get().join();

    clock.advanceTimeBy(Duration.ofSeconds(29));
    assertThat(again).isNotDone();
    clock.advanceTimeBy(Duration.ofSeconds(1));
    assertThat(again.get()).isEqualTo("slow");
  }

  @Test
  void aHogFillsNeitherTheWholeWindowNorTheWholeQueue() {
    var calls = new FairCalls("test", 3, 2, NEVER);
    for (var i = 0; i < 2 + 256; i++) {
      var _ = call(calls, "hog");
    }

    assertThatThrownBy(() -> call(calls, "hog").join()).hasMessageContaining("too many calls");
    assertThat(calls.run("honest", () -> "answer").block()).isEqualTo("answer");
  }

  @Test
  void aShortLineTakesOnlyNewCallersOnceItIsFull() {
    var calls = FairCalls.withShortQueue("test", 1, 2, NEVER);
    for (var i = 0; i < 1 + 2; i++) {
      var _ = call(calls, "hog");
    }

    assertThat(call(calls, "hog")).isCompletedExceptionally();
    assertThat(call(calls, "honest")).isNotDone();
  }

  @Test
  void aFewSlowCallersNeitherHoldAllCapacityOfAShortLineNorShutIt() {
    var calls = FairCalls.withShortQueue("test", 12, 64, TARGET).timedBy(clock);
    for (var hog = 0; hog < 4; hog++) {
      for (var i = 0; i < 12; i++) {
        var _ = call(calls, "hog " + hog);
      }
    }

    clock.advanceTimeBy(TARGET.plusNanos(1));

    assertThat(call(calls, "hog 0")).isCompletedExceptionally();
    assertThat(calls.run("honest", () -> "answer").block()).isEqualTo("answer");
  }

  @Test
  void aShortLineRefusesAtOnceWhileEvenAFirstCallWaitsTooLong() {
    var calls = FairCalls.withShortQueue("test", 1, 64, TARGET).timedBy(clock);
    var _ = call(calls, "running");
    var late = call(calls, "late");
    clock.advanceTimeBy(TARGET);
    assertThat(call(calls, "in time").cancel(true)).isTrue();
    clock.advanceTimeBy(Duration.ofNanos(1));

    assertThat(call(calls, "new")).isCompletedExceptionally();
    late.cancel(true);
    assertThat(call(calls, "new")).isNotDone();
  }

  @Test
  void hangingUpDropsAWaitingCallButFreesNoRunningOne() {
    var calls = new FairCalls("test", 1, 1, NEVER);
    var running = call(calls, "running");
    call(calls, "waiting").cancel(true);
    running.cancel(true);
    var next = calls.run("next", release::getCount).toFuture();

    release.countDown();

    assertThat(next.join()).isZero();
    assertThat(started).containsExactly("running");
  }

  private CompletableFuture<String> call(FairCalls calls, String caller) {
    return calls
        .run(
            caller,
            () -> {
              started.add(caller);
              release.await();
              return caller;
            })
        .toFuture();
  }
}
