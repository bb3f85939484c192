package network.superblock.devnet.infrastructure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import network.superblock.embedded.Port;
import network.superblock.embedded.StartFailedException;

/** Forwards TCP connections on loopback, and delays their data in both directions. */
public final class TcpProxy implements AutoCloseable {
  private final ServerSocket server;
  private final Duration delay;
  private volatile Optional<Hold> hold = Optional.empty();

  private record Hold(Predicate<byte[]> stalls, CompletableFuture<Void> released) {}

  /** Gives each new connection to the next target that takes it. */
  public TcpProxy(Port listen, List<Port> targets, Duration delay) {
    this.delay = delay;
    try {
      this.server = new ServerSocket(listen.number(), 0, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new StartFailedException("the proxy cannot listen on " + listen.address(), e);
    }
    Thread.ofVirtual().start(() -> accept(new ArrayList<>(targets)));
  }

  /** While {@code meanwhile} runs, a connection stalls at the first answer that passes the test. */
  void holding(Predicate<byte[]> stalls, Runnable meanwhile) {
    var released = new CompletableFuture<Void>();
    hold = Optional.of(new Hold(stalls, released));
    try {
      meanwhile.run();
    } finally {
      hold = Optional.empty();
      released.complete(null);
    }
  }

  private void waitIfHeld(byte[] data, int length) {
    hold.filter(it -> it.stalls().test(Arrays.copyOf(data, length)))
        .ifPresent(it -> it.released().join());
  }

  private void accept(List<Port> targets) {
    try {
      while (true) {
        connect(server.accept(), targets);
      }
    } catch (IOException _) {
      // The proxy has closed.
    }
  }

  private void connect(Socket client, List<Port> targets) throws IOException {
    for (var i = 0; i < targets.size(); i++) {
      Collections.rotate(targets, 1);
      try {
        var upstream = new Socket(InetAddress.getLoopbackAddress(), targets.getFirst().number());
        Thread.ofVirtual().start(() -> forward(client, upstream, false));
        Thread.ofVirtual().start(() -> forward(upstream, client, true));
        return;
      } catch (SocketException _) {
        // This target is down, and may come back.
      }
    }
    client.close();
  }

  private void forward(Socket from, Socket to, boolean isAnswer) {
    try (to;
        var writer = Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory())) {
      to.setTcpNoDelay(true);
      var in = from.getInputStream();
      var out = Channels.newChannel(to.getOutputStream());
      var buffer = new byte[64 * 1024];
      for (var length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        if (isAnswer) {
          waitIfHeld(buffer, length);
        }
        var chunk = ByteBuffer.wrap(Arrays.copyOf(buffer, length));
        var _ = writer.schedule(() -> out.write(chunk), delay.toNanos(), TimeUnit.NANOSECONDS);
      }
    } catch (IOException _) {
      // One side has closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
