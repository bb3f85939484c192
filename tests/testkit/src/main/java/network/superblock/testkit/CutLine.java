package network.superblock.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A TCP line to a server on loopback that a test can cut, mend and silence. It is cut at first. */
public final class CutLine implements AutoCloseable {

  private final ServerSocket entrance;
  private volatile int server;
  private final Set<Socket> silent = ConcurrentHashMap.newKeySet();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile boolean mended;
  private volatile Optional<String> lost = Optional.empty();

  /**
   * A line to the server that answers on a port of loopback.
   *
   * @param server its port; nobody need listen there yet
   */
  public CutLine(int server) {
    this.server = server;
    try {
      this.entrance = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().start(this::accept);
  }

  /** Returns the port for clients. */
  public int port() {
    return entrance.getLocalPort();
  }

  public void mend() {
    mended = true;
  }

  /** The open connections lose all further data, and neither end learns of it. New ones work. */
  public void silence() {
    silent.addAll(sockets);
  }

  /** New connections go to the server on this port. */
  public void leadTo(int other) {
    server = other;
  }

  /** Ends all connections and takes no other. */
  public void cut() {
    mended = false;
    sockets.forEach(CutLine::close);
    sockets.clear();
  }

  /**
   * The server's next answer with these words gets lost, and with it the connection: what was asked
   * for is done, and whoever asked cannot know.
   */
  public void loseAnswer(String words) {
    lost = Optional.of(words);
  }

  @Override
  public void close() {
    cut();
    try {
      entrance.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void accept() {
    while (!entrance.isClosed()) {
      try {
        connect(entrance.accept());
      } catch (IOException _) {
        // The client tries again, or the test is over.
      }
    }
  }

  private void connect(Socket client) throws IOException {
    if (!mended) {
      close(client);
      return;
    }
    var upstream = new Socket();
    sockets.add(client);
    sockets.add(upstream);
    upstream.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server));
    Thread.ofVirtual().start(() -> pump(client, upstream, false));
    Thread.ofVirtual().start(() -> pump(upstream, client, true));
  }

  private void pump(Socket from, Socket to, boolean isAnswer) {
    try {
      var buffer = new byte[8192];
      for (var size = read(from, buffer); size >= 0; size = read(from, buffer)) {
        if (isAnswer && isLost(new String(buffer, 0, size, ISO_8859_1))) {
          break;
        }
        if (!silent.contains(from)) {
          to.getOutputStream().write(buffer, 0, size);
        }
      }
    } catch (IOException _) {
      // Cut, or closed by either side.
    }
    close(from);
    if (!silent.contains(from)) {
      close(to);
    }
  }

  private static int read(Socket from, byte[] buffer) throws IOException {
    return from.getInputStream().read(buffer);
  }

  private boolean isLost(String answer) {
    var isLost = lost.filter(answer::contains).isPresent();
    if (isLost) {
      lost = Optional.empty();
    }
    return isLost;
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
