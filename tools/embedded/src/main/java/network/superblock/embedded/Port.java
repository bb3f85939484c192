package network.superblock.embedded;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/** A loopback TCP port to listen on. 0 means any port that is free at startup. */
public record Port(int number) {

  public static final Port FREE = new Port(0);

  // Stay below the ephemeral range, so outgoing connections cannot take a chosen port.
  private static final int LOWEST = 15_000;
  private static final int HIGHEST = 32_000;
  private static final int TRIES = 1_000;
  private static final int STARTS = 3;
  // How long to wait for a port, since an exited process may release its sockets late.
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(5);

  public Port {
    if (number < 0 || number > 65_535) {
      throw new IllegalArgumentException("not a TCP port: " + number);
    }
  }

  public static Port fixed(int number) {
    if (number == 0) {
      throw new IllegalArgumentException("a fixed port cannot be 0");
    }
    return new Port(number);
  }

  /** Finds a port that nobody listens on and that no JVM on this machine has claimed. */
  public static Port findFree() {
    for (var i = 0; i < TRIES; i++) {
      var number = ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST);
      if (PortClaims.claim(number) && new Port(number).isFree()) {
        return new Port(number);
      }
    }
    throw new StartFailedException("no free port between " + LOWEST + " and " + HIGHEST);
  }

  /**
   * Starts a server on this port, and waits briefly if the port is still in use. If any port will
   * do, it retries with another one.
   *
   * @throws StartFailedException when the port is fixed and taken, or from {@code start}
   */
  public <T> T startOn(Function<Port, T> start) {
    if (number != 0) {
      if (!Polling.until(RELEASE_TIMEOUT, this::isFree)) {
        throw new StartFailedException(
            "port " + number + " is in use: stop what listens there or choose another port");
      }
      return start.apply(this);
    }
    for (var i = 1; i < STARTS; i++) {
      var port = findFree();
      try {
        return start.apply(port);
      } catch (StartFailedException e) {
        if (port.isFree()) {
          throw e;
        }
      }
    }
    return start.apply(findFree());
  }

  public String address() {
    return "127.0.0.1:" + number;
  }

  public URI http() {
    return URI.create("http://" + address());
  }

  public boolean isFree() {

    try (var socket = new ServerSocket()) {
      // Connections in TIME_WAIT must not make the port look busy.
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), number));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
