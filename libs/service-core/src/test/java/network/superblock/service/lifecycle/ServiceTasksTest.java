package network.superblock.service.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@Timeout(60)
class ServiceTasksTest {

  private static final BackOff QUICK = new BackOff(Duration.ofMillis(1), Duration.ofMillis(2));

  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Throwable> stopped = new CompletableFuture<>();
  private final Server server = new Server();
  private final DependencyMonitor watch =
      new DependencyMonitor(server, QUICK, Duration.ofMillis(5));

  /** Something outside that comes and goes. */
  private static final class Server implements Dependency {

    volatile boolean there;
    volatile String reason = "not there";

    @Override
    public String name() {
      return "server";
    }

    @Override
    public void open() {
      probe();
    }

    @Override
    public void probe() {
      if (!there) {
        throw new IllegalStateException(reason);
      }
    }
  }

  private class Recording implements ServiceTask {

    private final String name;

    Recording(String name) {
      this.name = name;
    }

    @Override
    public void start() throws Exception {
      calls.add("start " + name);
    }

    @Override
    public void stop() {
      calls.add("stop " + name);
    }
  }

  @AfterEach
  void stop() {
    watch.stop();
  }

  @Test
  void startInOrderWhenAllIsThereAndStopInTheOtherOrder() {
    var tasks = tasks(new Recording("one"), new Recording("two"));
    watch.start();
    tasks.start();
    await()
        .until(() -> watch.health().getDetails().containsValue("IllegalStateException: not there"));
    assertThat(tasks.health().getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
    assertThat(tasks.health().getDetails()).containsEntry("reason", "waiting for server");
    assertThat(calls).isEmpty();
    server.there = true;
    await().until(() -> tasks.health().getStatus().equals(Status.UP));
    tasks.stop();
    assertThat(calls).containsExactly("start one", "start two", "stop two", "stop one");
  }

  @Test
  void aStartThatMeetsAnOutageIsRepeated() {
    server.there = true;
    var attempts = new AtomicInteger();
    var tasks =
        tasks(
            new Recording("one") {
              @Override
              public void start() throws Exception {
                if (attempts.incrementAndGet() < 3) {
                  throw new UnavailableException("away", new IllegalStateException());
                }
                super.start();
              }
            });
    watch.start();
    tasks.start();
    await().until(() -> calls.contains("start one"));
    assertThat(attempts).hasValue(3);
    tasks.stop();
  }

  @Test
  void aStartThatFailsStopsTheService() {
    server.there = true;
    var failure = new IllegalStateException("cannot know");
    var tasks =
        tasks(
            new Recording("one") {
              @Override
              public void start() {
                throw failure;
              }
            });
    watch.start();
    tasks.start();
    assertThat(stopped.join()).isSameAs(failure);
    tasks.stop();
  }

  @Test
  void canBeStoppedBeforeAnythingWasThere() {
    var tasks = tasks(new Recording("one"));
    watch.start();
    tasks.start();
    tasks.stop();
    assertThat(calls).containsExactly("stop one");
  }

  @Test
  void aDependencyIsSeenToGoAndComeBack() {
    server.there = true;
    watch.start();
    await().until(() -> watch.health().getStatus().equals(Status.UP));
    server.there = false;
    await().until(() -> !watch.isAvailable());
    assertThat(watch.health().getStatus()).isEqualTo(Status.DOWN);
    server.there = true;
    await().until(() -> watch.health().getStatus().equals(Status.UP));
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void anOutageIsOneWarningHoweverItsReasonChanges(CapturedOutput log) {
    server.there = true;
    watch.start();
    await().until(() -> watch.health().getStatus().equals(Status.UP));

    server.there = false;
    for (var reason : List.of("refused", "circuit open", "refused", "circuit open")) {
      server.reason = reason;
      await().until(() -> watch.health().toString().contains(reason));
    }

    assertThat(
            log.getAll().lines().filter(line -> line.matches(".*WARN.* server .*IllegalState.*")))
        .hasSize(1);
  }

  @Test
  void waitsLongerAfterEachFailureUpToTheLongest() {
    var millis = new BackOff(Duration.ofMillis(200), Duration.ofSeconds(5)).intervals();
    assertThat(millis.apply(1)).isEqualTo(200);
    assertThat(millis.apply(3)).isEqualTo(800);
    assertThat(millis.apply(6)).isEqualTo(5000);
    assertThat(millis.apply(1_000_000)).isEqualTo(5000);
  }

  @Test
  void anInterruptEndsTheWaitBetweenAttempts() {
    var slow = new BackOff(Duration.ofHours(1), Duration.ofHours(1));
    var retrying =
        new FutureTask<>(() ->
            slow.retry(
                "test",
                () -> {
                  throw new UnavailableException("away");
                }));
    var thread = Thread.ofPlatform().start(retrying);
    await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
    thread.interrupt();
    assertThatThrownBy(retrying::get).hasCauseInstanceOf(InterruptedException.class);
  }

  private ServiceTasks tasks(ServiceTask... all) {
    return new ServiceTasks(
        List.of(all), List.of(watch), (_, failure) -> stopped.complete(failure));
  }
}
