package network.superblock.embedded;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** A loopback TCP proxy for fault injection. It can delay, close and blackhole connections. */
public final class TcpProxy implements AutoCloseable {

  /** TCP's initial retransmission timeout, which doubles with each further loss. */
  private static final Duration FIRST_RETRANSMISSION = Duration.ofMillis(200);

  private record Hold(String client, Predicate<byte[]> stalls, CompletableFuture<Void> released) {}

  private final ServerSocket listener;
  private final Duration delay;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Set<Socket> blackholed = ConcurrentHashMap.newKeySet();
  private volatile List<Port> targets;
  private volatile boolean isCut;
  private volatile boolean isPartitioned;
  private volatile Optional<Hold> hold = Optional.empty();
  private volatile Optional<String> lost = Optional.empty();

  /**
   * Distributes new connections round-robin, skipping targets that are not listening.
   *
   * @param delay the latency added in each direction
   */
  public TcpProxy(Port listen, List<Port> targets, Duration delay) {
    this.targets = targets;
    this.delay = delay;
    try {
      this.listener = new ServerSocket(listen.number(), 1024, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new StartFailedException("the proxy cannot listen on " + listen.address(), e);
    }
    Thread.ofVirtual().start(this::accept);
  }

  /** Opens a TCP proxy to the server on a free port, with no added latency. */
  public static TcpProxy to(Port server) {
    return new TcpProxy(Port.FREE, List.of(server), Duration.ZERO);
  }

  /** Opens a TCP proxy that rejects all connections until {@link #heal} is called. */
  public static TcpProxy cutOffFrom(int server) {
    var proxy = to(Port.fixed(server));
    proxy.cut();
    return proxy;
  }

  /** Returns the port on which the proxy listens. */
  public int port() {
    return listener.getLocalPort();
  }

  /** Closes all proxied connections and rejects new ones. */
  public synchronized void cut() {
    isCut = true;
    sockets.forEach(this::drop);
  }

  /**
   * Simulates a network partition until {@link #heal}: old and new connections stall without an
   * error. The data then arrives when TCP would next retransmit it.
   */
  public void partition() {
    isPartitioned = true;
  }

  /** Makes the TCP proxy forward again after a simulated outage or network partition. */
  public void heal() {
    isCut = false;
    isPartitioned = false;
  }

  /** Drops all further data on the open connections, without an error. New connections work. */
  public synchronized void blackhole() {
    blackholed.addAll(sockets);
  }

  /** Routes new connections to the server on the given port. */
  public void routeTo(int other) {
    targets = List.of(Port.fixed(other));
  }

  /**
   * Drops the next response that contains {@code words}, and closes its connection. The server has
   * then executed the request, but the client cannot know that.
   */
  public void dropResponse(String words) {
    lost = Optional.of(words);
  }

  /**
   * Delays server responses while {@code meanwhile} runs. On each proxied connection, the delay
   * starts at the first response that matches {@code stalls}.
   */
  public void holding(Predicate<byte[]> stalls, Runnable meanwhile) {
    holding("", stalls, meanwhile);
  }

  /** Delays responses only on the connections whose first request contains {@code client}. */
  public void holding(String client, Predicate<byte[]> stalls, Runnable meanwhile) {
    var released = new CompletableFuture<Void>();
    hold = Optional.of(new Hold(client, stalls, released));
    try {
      meanwhile.run();
    } finally {
      hold = Optional.empty();
      released.complete(null);
    }
  }

  private void accept() {
    for (var connectionIndex = 0; !listener.isClosed(); connectionIndex++) {
      try {
        connect(listener.accept(), connectionIndex);
      } catch (IOException _) {
        // Either the proxy was closed, or one connection failed and its client will retry.
      }
    }
  }

  private synchronized void connect(Socket client, int connectionIndex) throws IOException {
    var servers = isCut ? List.<Port>of() : targets;
    for (var i = 0; i < servers.size(); i++) {
      try {
        var server = servers.get((connectionIndex + i) % servers.size());
        var upstream = new Socket(InetAddress.getLoopbackAddress(), server.number());
        sockets.addAll(List.of(client, upstream));
        var greeting = new CompletableFuture<String>();
        Predicate<byte[]> noteGreeting =
            request -> {
              if (!greeting.isDone()) {
                greeting.complete(new String(request, ISO_8859_1));
              }
              return true;
            };
        Thread.ofVirtual().start(() -> forward(client, upstream, noteGreeting));
        Thread.ofVirtual()
            .start(() -> forward(upstream, client, it -> letsPass(greeting.getNow(""), it)));
        return;
      } catch (SocketException _) {
        // This upstream server is down; try the next one.
      }
    }
    client.close();
  }

  private void forward(Socket from, Socket to, Predicate<byte[]> passes) {
    try (var writer = Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory())) {
      to.setTcpNoDelay(true);
      var in = from.getInputStream();
      var out = Channels.newChannel(to.getOutputStream());
      var buffer = new byte[64 * 1024];
      for (var length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        awaitEndOfPartition();
        var chunk = Arrays.copyOf(buffer, length);
        if (!passes.test(chunk)) {
          break;
        }
        if (!blackholed.contains(from)) {
          var _ =
              writer.schedule(
                  () -> out.write(ByteBuffer.wrap(chunk)), delay.toNanos(), TimeUnit.NANOSECONDS);
        }
      }
    } catch (IOException _) {
      // The proxy or one of the two peers has closed the connection.
    }
    awaitEndOfPartition();
    drop(blackholed.remove(from) ? from : to);
  }

  private void awaitEndOfPartition() {
    for (var wait = FIRST_RETRANSMISSION; isPartitioned && !isCut; wait = wait.multipliedBy(2)) {
      LockSupport.parkNanos(wait.toNanos());
    }
  }

  private boolean letsPass(String greeting, byte[] response) {
    hold.filter(it -> greeting.contains(it.client()) && it.stalls().test(response))
        .ifPresent(it -> it.released().join());
    if (lost.filter(words -> new String(response, ISO_8859_1).contains(words)).isEmpty()) {
      return true;
    }
    lost = Optional.empty();
    return false;
  }

  private void drop(Socket socket) {
    sockets.remove(socket);
    close(socket);
  }

  @Override
  public void close() {
    cut();
    close(listener);
  }

  private static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
