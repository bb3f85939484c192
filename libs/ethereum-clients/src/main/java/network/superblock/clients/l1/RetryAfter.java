package network.superblock.clients.l1;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.Response;

/**
 * Leaves a node alone for as long as its last answer 429 asks (RFC 9110, "Retry-After"). A call
 * waits out a short pause, and fails during a long one. Safe for many threads.
 */
final class RetryAfter implements Interceptor {

  private static final int TOO_MANY_REQUESTS = 429;

  /** Most limits count the calls of one second. This also stands in for a date. */
  private static final long DEFAULT_SECONDS = 1;

  /** An operator who has raised the quota must not have to restart the service. */
  private static final long MOST_SECONDS = 60;

  private final Map<HttpUrl, Long> untilNanos = new ConcurrentHashMap<>();

  @Override
  public Response intercept(Chain chain) throws IOException {
    var url = chain.request().url();
    var now = System.nanoTime();
    var left = Duration.ofNanos(untilNanos.getOrDefault(url, now) - now);
    if (left.toNanos() > chain.call().timeout().timeoutNanos() / 2) {
      throw new IOException("HTTP status 429: the node has asked for a pause; look at its quota");
    }
    if (left.isPositive()) {
      pause(left);
    }
    var response = chain.proceed(chain.request());
    if (response.code() == TOO_MANY_REQUESTS) {
      var asked = String.valueOf(response.header("Retry-After"));
      var seconds =
          asked.matches("\\d{1,9}")
              ? Math.min(Long.parseLong(asked), MOST_SECONDS)
              : DEFAULT_SECONDS;
      untilNanos.put(url, System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));
    }
    return response;
  }

  private static void pause(Duration time) throws InterruptedIOException {
    try {
      Thread.sleep(time);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }
}
