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
 * Backs off from a node as long as its last HTTP 429 response requests (RFC 9110, "Retry-After"). A
 * call sleeps through a short backoff, and fails during a long one. Thread-safe.
 */
final class RetryAfter implements Interceptor {

  private static final int TOO_MANY_REQUESTS = 429;

  /** The backoff if Retry-After is missing or a date. Most rate limits are per second. */
  private static final long DEFAULT_SECONDS = 1;

  /** Caps the wait after an HTTP 429, so that a raised provider quota soon takes effect. */
  private static final long MAX_SECONDS = 60;

  private final Map<HttpUrl, Long> untilNanos = new ConcurrentHashMap<>();

  @Override
  public Response intercept(Chain chain) throws IOException {
    var url = chain.request().url();
    var now = System.nanoTime();
    var left = Duration.ofNanos(untilNanos.getOrDefault(url, now) - now);
    if (left.toNanos() > chain.call().timeout().timeoutNanos() / 2) {
      throw new IOException("HTTP status 429: the node is rate limiting requests; check its quota");
    }
    if (left.isPositive()) {
      pause(left);
    }
    var response = chain.proceed(chain.request());
    if (response.code() == TOO_MANY_REQUESTS) {
      var asked = String.valueOf(response.header("Retry-After"));
      var seconds =
          asked.matches("\\d{1,9}")
              ? Math.min(Long.parseLong(asked), MAX_SECONDS)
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
