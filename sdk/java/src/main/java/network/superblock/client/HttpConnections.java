package network.superblock.client;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.jsonrpc.JsonRpcClient;
import okhttp3.ConnectionPool;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSink;
import org.jspecify.annotations.Nullable;

/**
 * The connection pool that all clients share for REST requests. If a pooled connection turns out to
 * be closed, OkHttp repeats the request on another one, unless it has a {@link #oneShot} body.
 *
 * <p>The JDK's client is unsuitable, because it ignores a SOCKS proxy and has one idle timeout for
 * the whole JVM.
 */
final class HttpConnections {

  /** No byte of a request has left this process. */
  static final class NotSentException extends IOException {
    NotSentException(Exception cause) {
      super(cause);
    }
  }

  /** Holds {@code Retry-After}, which OkHttp would otherwise obey by repeating the request. */
  private static final String RETRY_AFTER = "Hidden-Retry-After";

  private static final OkHttpClient SHARED =
      new OkHttpClient.Builder()
          // Evict idle connections early: after a failover, each dead one would fail a request.
          .connectionPool(new ConnectionPool(10_000, 5, TimeUnit.SECONDS))
          // Use HTTP/1.1, where a timeout closes the connection. HTTP/2 would reuse a dead one.
          .protocols(List.of(Protocol.HTTP_1_1))
          .followRedirects(false)
          .connectTimeout(Duration.ofSeconds(30))
          .readTimeout(Duration.ZERO)
          .writeTimeout(Duration.ZERO)
          .addInterceptor(HttpConnections::reportIfNotSent)
          .addNetworkInterceptor(HttpConnections::send)
          .addNetworkInterceptor(JsonRpcClient::withoutDelay)
          .build();

  private HttpConnections() {}

  /** Returns a client that uses the JVM's proxy settings for this URL. It has no call timeout. */
  static OkHttpClient to(URI url) {
    return SHARED.newBuilder().proxy(ProxySelector.getDefault().select(url).getFirst()).build();
  }

  /** Returns the pause that a response asks for, or zero. */
  static Duration retryAfter(Response response) {
    var seconds = response.header(RETRY_AFTER);
    return seconds != null && seconds.matches("\\d{1,9}")
        ? Duration.ofSeconds(Long.parseLong(seconds))
        : Duration.ZERO;
  }

  /**
   * Returns a body that OkHttp sends at most once. The caller then learns of each lost response,
   * after which the request may have had its effect.
   */
  static RequestBody oneShot(byte[] content) {
    return new RequestBody() {
      @Override
      public @Nullable MediaType contentType() {
        return null;
      }

      @Override
      public long contentLength() {
        return content.length;
      }

      @Override
      public void writeTo(BufferedSink sink) throws IOException {
        sink.write(content);
      }

      @Override
      public boolean isOneShot() {
        return true;
      }
    };
  }

  private static Response reportIfNotSent(Interceptor.Chain chain) throws IOException {
    var isSent = new AtomicBoolean();
    try {
      return chain.proceed(chain.request().newBuilder().tag(AtomicBoolean.class, isSent).build());
    } catch (IOException e) {
      throw isSent.get() ? e : new NotSentException(e);
    }
  }

  private static Response send(Interceptor.Chain chain) throws IOException {
    requireNonNull(chain.request().tag(AtomicBoolean.class)).set(true);
    var response = chain.proceed(chain.request());
    var pause = response.header("Retry-After");
    return pause == null
        ? response
        : response.newBuilder().removeHeader("Retry-After").header(RETRY_AFTER, pause).build();
  }
}
