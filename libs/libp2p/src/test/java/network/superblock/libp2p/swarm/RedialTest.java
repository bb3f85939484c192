package network.superblock.libp2p.swarm;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.Multiaddr;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RedialTest {

  private static final SwarmConfig FAST = new SwarmConfig(4, 4, Duration.ofMillis(2));

  private final RecordedWaits waits = new RecordedWaits();

  @Test
  void dialsAtOnceAndOneAtATime() throws IOException {
    try (var unresponsive = new ServerSocket(0, 4, InetAddress.ofLiteral("127.0.0.1"));
        var swarm = new Swarm(FAST, Identity.generate(), waits)) {
      var address = Multiaddr.parse("/ip4/127.0.0.1/tcp/" + unresponsive.getLocalPort());
      swarm.keepConnected(address);
      swarm.keepConnected(address);

      unresponsive.setSoTimeout(30_000);
      try (var _ = unresponsive.accept()) {
        unresponsive.setSoTimeout(100);
        assertThatThrownBy(unresponsive::accept).isInstanceOf(SocketTimeoutException.class);
        assertThat(waits.millis).as("waits before and during the first dial").isEmpty();
      }
      unresponsive.setSoTimeout(30_000);
      unresponsive.accept().close();
    }
  }

  @Test
  void startsOverAfterASuccess() throws InterruptedException {
    try (var server = new Swarm(FAST, Identity.generate());
        var swarm = new Swarm(FAST, Identity.generate(), waits)) {
      var peer = server.identity().publicKey().peerId();
      var address = server.listen(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")).withPeerId(peer);
      // A ban makes each dial fail at once.
      swarm.ban(peer, Duration.ofHours(1));
      swarm.keepConnected(address);
      assertThat(List.of(waits.next(), waits.next(), waits.next())).containsExactly(2L, 4L, 8L);

      swarm.ban(peer, Duration.ZERO);
      var wait = waits.next();
      while (wait != 2) {
        wait = waits.next();
      }
      assertThat(swarm.connection(peer)).isPresent();

      swarm.ban(peer, Duration.ofHours(1));
      while (wait == 2) {
        wait = waits.next();
      }
      assertThat(wait).as("the wait after the second new failure").isEqualTo(4);
    }
  }

  /** Records each wait. The swarm asks for a jitter of up to half of it. */
  private static final class RecordedWaits implements RandomGenerator {

    final BlockingQueue<Long> millis = new LinkedBlockingQueue<>();

    long next() throws InterruptedException {
      return requireNonNull(millis.poll(30, TimeUnit.SECONDS), "the swarm does not dial again");
    }

    @Override
    public long nextLong(long bound) {
      millis.add(2 * (bound - 1));
      return 0;
    }

    @Override
    public long nextLong() {
      throw new UnsupportedOperationException();
    }
  }
}
