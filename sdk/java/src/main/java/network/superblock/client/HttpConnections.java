package network.superblock.client;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.SocketFactory;
import network.superblock.jsonrpc.JsonRpcClient;
import okhttp3.Connection;
import okhttp3.ConnectionPool;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Response;

/**
 * The connection pool that all clients share for REST requests. It sends each request at most once,
 * because only {@link Submission} and {@link Retries} know which ones may be repeated.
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

  /** The server has closed a connection while it was in the pool. */
  private static final class StaleException extends IOException {}

  /** Holds {@code Retry-After}, which OkHttp would otherwise obey by repeating the request. */
  private static final String RETRY_AFTER = "Hidden-Retry-After";

  private static final Set<Connection> USED =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private static final OkHttpClient SHARED =
      new OkHttpClient.Builder()
          // Evict idle connections early: after a failover, each dead one would fail a request.
          .connectionPool(new ConnectionPool(10_000, 5, TimeUnit.SECONDS))
          .socketFactory(new ChannelSockets())
          // Use HTTP/1.1, where a timeout closes the connection. HTTP/2 would reuse a dead one.
          .protocols(List.of(Protocol.HTTP_1_1))
          .retryOnConnectionFailure(false)
          .followRedirects(false)
          .connectTimeout(Duration.ofSeconds(30))
          .readTimeout(Duration.ZERO)
          .writeTimeout(Duration.ZERO)
          .addInterceptor(HttpConnections::sendOnLiveConnection)
          .addNetworkInterceptor(HttpConnections::sendUnlessStale)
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

  private static Response sendOnLiveConnection(Interceptor.Chain chain) throws IOException {
    var isSent = new AtomicBoolean();
    var request = chain.request().newBuilder().tag(AtomicBoolean.class, isSent).build();
    while (true) {
      try {
        return chain.proceed(request);
      } catch (StaleException _) {
        // OkHttp has discarded that connection, and takes another.
      } catch (IOException e) {
        throw isSent.get() ? e : new NotSentException(e);
      }
    }
  }

  private static Response sendUnlessStale(Interceptor.Chain chain) throws IOException {
    var connection = requireNonNull(chain.connection());
    // A new connection is not checked, because a TLS session ticket may be waiting on it.
    if (!USED.add(connection) && isStale(connection.socket())) {
      throw new StaleException();
    }
    requireNonNull(chain.request().tag(AtomicBoolean.class)).set(true);
    var response = chain.proceed(chain.request());
    var pause = response.header("Retry-After");
    return pause == null
        ? response
        : response.newBuilder().removeHeader("Retry-After").header(RETRY_AFTER, pause).build();
  }

  /**
   * Returns whether an idle socket has ended or has unrequested bytes. OkHttp would notice only
   * after it has sent the request, which then might have had its effect.
   */
  private static boolean isStale(Socket socket) {
    var channel = socket.getChannel();
    try {
      // A socket to a SOCKS proxy has no channel, so it can only be read with a timeout.
      if (channel == null) {
        return isReadableSoon(socket);
      }
      channel.configureBlocking(false);
      var read = channel.read(ByteBuffer.allocate(1));
      channel.configureBlocking(true);
      return read != 0;
    } catch (IOException _) {
      return true;
    }
  }

  private static boolean isReadableSoon(Socket socket) throws IOException {
    var timeout = socket.getSoTimeout();
    socket.setSoTimeout(1);
    try {
      var _ = socket.getInputStream().read();
      return true;
    } catch (SocketTimeoutException _) {
      socket.setSoTimeout(timeout);
      return false;
    }
  }

  /** Makes sockets that have a channel. OkHttp asks only for unconnected ones. */
  private static final class ChannelSockets extends SocketFactory {

    @Override
    public Socket createSocket() throws IOException {
      return SocketChannel.open().socket();
    }

    @Override
    public Socket createSocket(String host, int port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
      throw new UnsupportedOperationException();
    }
  }
}
