package network.superblock.libp2p;

import static network.superblock.libp2p.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import network.superblock.libp2p.gossip.api.Verdict;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.reqresp.RequestProtocol;
import network.superblock.libp2p.reqresp.RequestResult;
import network.superblock.libp2p.swarm.DialFailed;
import network.superblock.libp2p.swarm.SwarmConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Hosts of this module among themselves, over loopback. */
class HostTest {

  private static final RequestProtocol ECHO = TestHosts.protocol("/echo/1", 1024, 3 << 20, 1000);

  private final List<Libp2pHost> hosts = new ArrayList<>();

  @AfterEach
  void stop() {
    hosts.forEach(Libp2pHost::close);
  }

  @Test
  void manyRequestsAtOnceAllGetResponses() {
    var server = start();
    var client = connected(server);
    server.serve(ECHO, (_, request) -> Optional.of(request));
    // A server takes 100 requests at a time, and may still be closing those of the round before.
    for (var round = 0; round < 10; round++) {
      var requests =
          IntStream.range(50 * round, 50 * (round + 1))
              .mapToObj(i -> ByteString.copyFromUtf8("request " + i))
              .toList();
      var responses =
          requests.stream()
              .map(each -> client.request(server.peerId(), ECHO, each).toCompletableFuture())
              .toList();
      assertThat(responses.stream().map(CompletableFuture::join))
          .containsExactlyElementsOf(requests.stream().map(RequestResult.Received::new).toList());
    }
  }

  @Test
  void delaysResponsesOnlyWhenTheirBytesExceedTheRate() {
    var server = start();
    var client = connected(server);
    var limited =
        new RequestProtocol("/echo/1", 1024, 1 << 20, Duration.ofMinutes(1), 8, Duration.ofDays(1));
    server.serve(
        limited,
        (_, request) ->
            Optional.of(request.isEmpty() ? ByteString.copyFrom(new byte[1 << 20]) : request));
    for (var i = 0; i < 100; i++) {
      assertThat(ask(client, server, limited, ByteString.copyFromUtf8("x")))
          .isInstanceOf(RequestResult.Received.class);
    }
    for (var i = 0; i < 8; i++) {
      assertThat(ask(client, server, limited, ByteString.EMPTY))
          .isInstanceOf(RequestResult.Received.class);
    }

    var impatient =
        new RequestProtocol("/echo/1", 1024, 1 << 20, Duration.ofMillis(50), 8, limited.window());
    for (var i = 0; i < 16; i++) {
      assertThat(ask(client, server, impatient, ByteString.EMPTY))
          .matches(it -> isFailure(it, RequestResult.RequestFailure.TIMEOUT));
    }
    assertThat(ask(client, server, limited, ByteString.EMPTY))
        .as("requests that the peer has given up still count as open")
        .matches(it -> isFailure(it, RequestResult.RequestFailure.DROPPED));
  }

  @Test
  void refusesResponsesAboveTheCap() {
    var server = start();
    var client = connected(server);
    server.serve(ECHO, (_, _) -> Optional.of(ByteString.copyFrom(new byte[100_000])));
    var narrow = TestHosts.protocol("/echo/1", 1024, 1000, 8);
    assertThat(ask(client, server, narrow, ByteString.EMPTY))
        .matches(response -> isFailure(response, RequestResult.RequestFailure.INVALID));
  }

  @Test
  void neverServesRequestsAboveTheCap() {
    var server = start();
    var client = connected(server);
    server.serve(ECHO, (_, request) -> Optional.of(request));
    var wide = TestHosts.protocol("/echo/1", 1 << 20, 1 << 20, 8);
    assertThat(ask(client, server, wide, ByteString.copyFrom(new byte[2000])))
        .matches(response -> isFailure(response, RequestResult.RequestFailure.DROPPED));
    assertThatThrownBy(() -> ask(client, server, ECHO, ByteString.copyFrom(new byte[2000])))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void givesUpOnASlowResponder() {
    var server = start();
    var client = connected(server);
    var release = new CountDownLatch(1);
    server.serve(
        ECHO,
        (_, request) -> {
          awaitUninterruptibly(release);
          return Optional.of(request);
        });
    var shortTimeout =
        new RequestProtocol(ECHO.name(), 1024, 1024, Duration.ofMillis(50), 8, ECHO.window());
    assertThat(ask(client, server, shortTimeout, ByteString.EMPTY))
        .matches(response -> isFailure(response, RequestResult.RequestFailure.TIMEOUT));
    release.countDown();
  }

  @Test
  void aLostConnectionFailsWhatWasAsked() {
    var server = start();
    var client = connected(server);
    var asked = new CountDownLatch(1);
    var never = new CountDownLatch(1);
    server.serve(
        ECHO,
        (_, request) -> {
          asked.countDown();
          awaitUninterruptibly(never);
          return Optional.of(request);
        });
    var response = client.request(server.peerId(), ECHO, ByteString.EMPTY).toCompletableFuture();
    awaitUninterruptibly(asked);
    server.close();
    assertThat(response.join()).matches(a -> isFailure(a, RequestResult.RequestFailure.DROPPED));
    assertThat(ask(client, server, ECHO, ByteString.EMPTY))
        .isInstanceOf(RequestResult.Failed.class);
    never.countDown();
  }

  @Test
  void keepsAStaticPeerConnected() {
    var server = start();
    var client =
        start(
            swarm -> new SwarmConfig(swarm.perDirection(), swarm.perPeer(), Duration.ofMillis(50)));
    client.keepConnected(server.addresses().getFirst());
    disconnectAndAwaitReturn(server, client.peerId());
  }

  @Test
  void keepsOneConnectionToAStaticPeerWhoseIdIsNotGiven() {
    var server = start();
    var client =
        start(
            swarm -> new SwarmConfig(swarm.perDirection(), swarm.perPeer(), Duration.ofMillis(20)));
    var parts = server.addresses().getFirst().parts().subList(0, 2);
    client.keepConnected(new Multiaddr(parts));
    eventually("connected", () -> isConnected(server, client.peerId()));
    // Each return of another static peer shows that all of them were looked at again.
    var other = start();
    client.keepConnected(other.addresses().getFirst());
    for (var i = 0; i < 3; i++) {
      disconnectAndAwaitReturn(other, client.peerId());
    }
    assertThat(server.peers().getFirst().addresses()).hasSize(1);
  }

  @Test
  void keepsABannedPeerAwayUntilTheBanEnds() {
    var server = start();
    var client = connected(server);
    server.ban(client.peerId(), Duration.ofHours(1));
    eventually("disconnected", () -> server.peers().isEmpty() && client.peers().isEmpty());
    assertThatThrownBy(
            () -> server.dial(client.addresses().getFirst()).toCompletableFuture().join())
        .isInstanceOf(CompletionException.class);
    // A second ban replaces the first.
    server.ban(client.peerId(), Duration.ofMillis(20));
    client.keepConnected(server.addresses().getFirst());
    eventually("forgiven", () -> isConnected(server, client.peerId()));
  }

  @Test
  void admitsNoMoreConnectionsThanItMay() {
    var server = start(swarm -> new SwarmConfig(3, 1, swarm.redial()));
    var clients = IntStream.range(0, 5).mapToObj(_ -> start()).toList();
    for (var client : clients) {
      var _ =
          client
              .dial(server.addresses().getFirst())
              .toCompletableFuture()
              .handle((_, _) -> 0)
              .join();
    }
    eventually(
        "the rest is turned away",
        () -> clients.stream().filter(c -> isConnected(c, server.peerId())).count() == 3);
    assertThat(server.peers()).hasSize(3);
  }

  @Test
  void twoHostsThatDialEachOtherAtOnceStayConnected() {
    var one = start();
    var two = start();
    var dials =
        List.of(
            one.dial(two.addresses().getFirst()).toCompletableFuture(),
            two.dial(one.addresses().getFirst()).toCompletableFuture());
    dials.forEach(CompletableFuture::join);
    one.gossip().subscribe("t", _ -> CompletableFuture.completedFuture(Verdict.ACCEPT));
    var heard = new CompletableFuture<ByteString>();
    two.gossip()
        .subscribe(
            "t",
            message -> {
              heard.complete(message.data());
              return CompletableFuture.completedFuture(Verdict.ACCEPT);
            });
    eventually("meshed", () -> isMeshed(one, two) && isMeshed(two, one));
    one.gossip().publish("t", ByteString.copyFromUtf8("hello"));
    assertThat(heard.join()).isEqualTo(ByteString.copyFromUtf8("hello"));
  }

  @Test
  void refusesToDialItself() {
    var host = start();
    var self = host.addresses().getFirst().parts().subList(0, 2);
    assertThatThrownBy(() -> host.dial(new Multiaddr(self)).toCompletableFuture().join())
        .hasCauseInstanceOf(DialFailed.class);
    assertThat(host.peers()).isEmpty();
  }

  @Test
  void garbageOnTheWireHurtsNobodyElse() throws IOException {
    var server = start();
    var client = connected(server);
    server.serve(ECHO, (_, request) -> Optional.of(request));
    var random = new Random(5);
    var port = server.addresses().getFirst().tcpEndpoint().orElseThrow().getPort();
    for (var i = 0; i < 50; i++) {
      try (var socket = new Socket()) {
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        var garbage = new byte[random.nextInt(5000)];
        random.nextBytes(garbage);
        socket.getOutputStream().write(garbage);
      }
    }
    assertThat(ask(client, server, ECHO, ByteString.copyFromUtf8("fine")))
        .isEqualTo(new RequestResult.Received(ByteString.copyFromUtf8("fine")));
    assertThat(server.peers()).hasSize(1);
  }

  private Libp2pHost start() {
    return start(UnaryOperator.identity());
  }

  private Libp2pHost start(UnaryOperator<SwarmConfig> change) {
    var config = HostConfig.listeningOn("/ip4/127.0.0.1/tcp/0");
    var host =
        Libp2pHost.start(
            new HostConfig(
                config.listen(),
                List.of(),
                List.of(),
                change.apply(config.swarm()),
                config.gossip()),
            Identity.generate(),
            InstantSource.system());
    hosts.add(host);
    return host;
  }

  private Libp2pHost connected(Libp2pHost server) {
    var client = start();
    client.dial(server.addresses().getFirst()).toCompletableFuture().join();
    eventually("the server has it too", () -> isConnected(server, client.peerId()));
    return client;
  }

  /**
   * The peer may return before this thread sees it gone. Its new connection has another port, so
   * this waits for that port.
   */
  private static void disconnectAndAwaitReturn(Libp2pHost host, PeerId peer) {
    eventually("connected", () -> isConnected(host, peer));
    var before = host.peers().getFirst().addresses();
    host.disconnect(peer);
    eventually(
        "connected again",
        () -> host.peers().stream().anyMatch(now -> !before.containsAll(now.addresses())));
  }

  private static RequestResult ask(
      Libp2pHost client, Libp2pHost server, RequestProtocol protocol, ByteString request) {
    return client.request(server.peerId(), protocol, request).toCompletableFuture().join();
  }

  private static boolean isFailure(RequestResult response, RequestResult.RequestFailure reason) {
    return response instanceof RequestResult.Failed failed && failed.reason() == reason;
  }

  private static boolean isConnected(Libp2pHost host, PeerId peer) {
    return host.peers().stream().anyMatch(connected -> connected.id().equals(peer));
  }

  private static boolean isMeshed(Libp2pHost host, Libp2pHost with) {
    var mesh = host.gossip().stats().toCompletableFuture().join().mesh();
    return mesh.containsKey("t") && mesh.get("t").contains(with.peerId());
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
