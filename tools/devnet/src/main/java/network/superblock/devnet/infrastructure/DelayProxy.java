package network.superblock.devnet.infrastructure;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import network.superblock.embedded.Port;
import network.superblock.embedded.StartFailedException;

/** Forwards TCP connections on loopback, and delays their data in both directions. */
final class DelayProxy implements AutoCloseable {
  private final ServerSocket server;
  private final Duration delay;
  private volatile Optional<Hold> hold = Optional.empty();

  private record Hold(Predicate<byte[]> stalls, CompletableFuture<Void> released) {}

  DelayProxy(Port listen, Port target, Duration delay) {
    this.delay = delay;
    try {
      this.server = new ServerSocket(listen.number(), 0, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new StartFailedException("the delay proxy cannot listen on " + listen.address(), e);
    }
    Thread.ofVirtual().start(() -> accept(target));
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

  private void accept(Port target) {
    try {
      while (true) {
        var client = server.accept();
        try {
          var upstream = new Socket(InetAddress.getLoopbackAddress(), target.number());
          Thread.ofVirtual().start(() -> forward(client, upstream, false));
          Thread.ofVirtual().start(() -> forward(upstream, client, true));
        } catch (ConnectException _) {
          // The target is down, and may come back.
          client.close();
        }
      }
    } catch (IOException _) {
      // The proxy has closed.
    }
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
