package network.superblock.preconfirmation.lookahead;

import static io.github.resilience4j.core.IntervalFunction.ofExponentialBackoff;
import static java.util.Objects.requireNonNull;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.protocol.Redaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the signer schedule over HTTP and follows its server-sent events. After a disconnect it
 * fetches the whole schedule again, and serves the cached entries meanwhile.
 */
public final class FollowedLookahead implements Lookahead, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(FollowedLookahead.class);
  private static final String EVENTS = "text/event-stream";
  private static final int MAX_SLOTS = 1 << 16;
  private static final int MAX_BYTES = 1 << 20;

  private final ScheduleSource source;
  private final ScheduledLookahead known = new ScheduledLookahead(MAX_SLOTS);
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .executor(Executors.newVirtualThreadPerTaskExecutor())
          .build();
  private final CountDownLatch firstFetchDone = new CountDownLatch(1);
  private final Thread thread;
  private volatile boolean hasWarned;

  private FollowedLookahead(ScheduleSource source) {
    this.source = source;
    this.thread = Thread.ofVirtual().name("schedule").unstarted(this::run);
  }

  /** Starts tracking the signer schedule over HTTP, and waits for the first fetch to end. */
  public static FollowedLookahead follow(ScheduleSource source) {
    var lookahead = new FollowedLookahead(source);
    lookahead.thread.start();
    try {
      lookahead.firstFetchDone.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return lookahead;
  }

  @Override
  public SlotAssignment assignmentOf(UInt256 timestamp, UInt256 submissionWindowEnd) {
    return known.assignmentOf(timestamp, submissionWindowEnd);
  }

  /** Returns the Unix time at which the known signer schedule ends, or zero if it is empty. */
  public long end() {
    return known.end();
  }

  @Override
  public void close() {
    thread.interrupt();
    http.shutdownNow();
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    var config =
        RetryConfig.custom()
            .maxAttempts(Integer.MAX_VALUE)
            .intervalFunction(ofExponentialBackoff(source.firstPause(), 2, source.longestPause()))
            .retryOnException(e -> !(e instanceof InterruptedException || thread.isInterrupted()));
    var retry = Retry.of("schedule", config.build());
    retry.getEventPublisher().onRetry(event -> failed(requireNonNull(event.getLastThrowable())));
    try {
      while (true) {
        var hasEvents = retry.executeCallable(this::follow);
        Thread.sleep(hasEvents ? source.firstPause() : source.longestPause());
      }
    } catch (Exception _) {
      // The schedule follower was closed. Failed fetches are retried and never get here.
    }
  }

  private void failed(Throwable failure) {
    if (!hasWarned) {
      log.warn(
          "the schedule at {} is not followed: {}",
          Redaction.ofUrl(source.address().toString()),
          Redaction.ofText(String.valueOf(failure.getMessage())));
    }
    hasWarned = true;
    firstFetchDone.countDown();
  }

  /**
   * Fetches the signer schedule, then applies server-sent updates until their stream ends. Returns
   * false if the server offers no such stream.
   */
  private boolean follow() throws IOException, InterruptedException {
    var whole = ScheduleDocument.parse(read());
    whole.applyTo(known);
    firstFetchDone.countDown();
    if (whole.lastEventId().isPresent()) {
      listen(whole.lastEventId().get());
    } else {
      followed();
    }
    return whole.lastEventId().isPresent();
  }

  private void followed() {
    if (hasWarned) {
      log.info(
          "the schedule at {} is followed again", Redaction.ofUrl(source.address().toString()));
    }
    hasWarned = false;
  }

  private String read() throws IOException, InterruptedException {
    var begun = System.nanoTime();
    var future =
        http.sendAsync(
            request("application/json").build(),
            BodyHandlers.limiting(BodyHandlers.ofString(StandardCharsets.UTF_8), MAX_BYTES));
    return await(future, () -> source.responseTimeout().minusNanos(System.nanoTime() - begun))
        .body();
  }

  private void listen(String lastEventId) throws IOException, InterruptedException {
    var reader =
        new EventReader(update -> ScheduleDocument.parse(update).applyTo(known), MAX_BYTES);
    var request = request(EVENTS).header("Last-Event-ID", lastEventId).build();
    BodyHandler<Boolean> body =
        head -> {
          if (!hasEvents(head)) {
            return BodySubscribers.replacing(Boolean.FALSE);
          }
          followed();
          return reader;
        };
    var future = http.sendAsync(request, body);
    if (!await(future, () -> source.idleTimeout().minus(reader.idleTime())).body()) {
      throw new IOException("it has no events");
    }
  }

  private HttpRequest.Builder request(String type) {
    return HttpRequest.newBuilder(source.address()).header("Accept", type);
  }

  private static boolean hasEvents(HttpResponse.ResponseInfo head) {
    var type = head.headers().firstValue("Content-Type").orElse("");
    return head.statusCode() == 200 && type.startsWith(EVENTS);
  }

  /** Waits for an HTTP 200 response. Throws on any other status, or on timeout. */
  private static <T> HttpResponse<T> await(
      CompletableFuture<HttpResponse<T>> future, Supplier<Duration> left)
      throws IOException, InterruptedException {
    try {
      while (left.get().isPositive()) {
        try {
          var response = future.get(left.get().toNanos(), TimeUnit.NANOSECONDS);
          if (response.statusCode() == 200) {
            return response;
          }
          throw new IOException("it responds with status " + response.statusCode());
        } catch (TimeoutException _) {
          // Keep waiting: the loop checks whether the connection has really been idle too long.
        }
      }
      throw new IOException("it does not respond");
    } catch (ExecutionException e) {
      throw new IOException(String.valueOf(e.getCause()), e);
    } finally {
      future.cancel(true);
    }
  }
}
