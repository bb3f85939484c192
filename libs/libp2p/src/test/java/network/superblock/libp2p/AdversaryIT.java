package network.superblock.libp2p;

import static network.superblock.libp2p.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import network.superblock.libp2p.gossip.api.GossipConfig;
import network.superblock.libp2p.gossip.api.Verdict;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.ping.Ping;
import network.superblock.libp2p.proto.GossipMessage;
import network.superblock.libp2p.proto.Rpc;
import network.superblock.libp2p.reqresp.RequestResult;
import network.superblock.libp2p.swarm.Connection;
import network.superblock.libp2p.swarm.StreamOpener;
import network.superblock.libp2p.swarm.Swarm;
import network.superblock.libp2p.swarm.SwarmConfig;
import network.superblock.libp2p.wire.FrameAssembler;
import network.superblock.libp2p.wire.TestBytes;
import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A peer that shakes hands properly and then misbehaves, beside one that is honest. */
@Tag("acceptance")
class AdversaryIT {

  private static final String TOPIC = "t";
  private static final String GOSSIP = "/meshsub/1.1.0";

  private final List<ByteString> heard = new CopyOnWriteArrayList<>();
  private final Libp2pHost host = start(smallBudgets());
  private final Libp2pHost honest = start(GossipConfig.DEFAULT);
  private final Swarm adversary = new Swarm(SwarmConfig.DEFAULT, Identity.generate());
  private final Ping ping = new Ping(adversary);

  @BeforeEach
  void connectTheHonestPeer() {
    host.gossip()
        .subscribe(
            TOPIC,
            message -> {
              heard.add(message.data());
              return CompletableFuture.completedFuture(Verdict.ACCEPT);
            });
    honest.gossip().subscribe(TOPIC, _ -> CompletableFuture.completedFuture(Verdict.ACCEPT));
    honest.dial(host.addresses().getFirst()).toCompletableFuture().join();
    eventually("meshed", () -> isMeshed(honest, host.peerId()));
    eventually("meshed", () -> isMeshed(host, honest.peerId()));
  }

  @AfterEach
  void stop() {
    adversary.close();
    host.close();
    honest.close();
  }

  @Test
  void aMalformedRpcEndsTheConnection() {
    gossip(stream -> stream.write(FrameAssembler.frame(ByteString.fromHex("0affffff"))));
    assertThrownOut();
  }

  @Test
  void anAnnouncedFrameAboveTheLimitEndsTheConnection() {
    gossip(stream -> stream.write(Unpooled.wrappedBuffer(TestBytes.varint(100 << 20))));
    assertThrownOut();
  }

  @Test
  void incompleteFramesStayWithinTheirBudget() {
    gossip(stream -> writeUnfinished(stream, 6 << 20));
    assertThrownOut();
  }

  @Test
  void whoHoardsIncompleteFramesGoesNotWhoTipsTheBudget() {
    var hoard = gossip(stream -> writeUnfinished(stream, 3 << 20));
    eventually("sent", hoard.sent()::isDone);
    awaitArrival(hoard);
    var large = ByteString.copyFrom(new byte[2 << 20]);
    honest.gossip().publish(TOPIC, large).toCompletableFuture().join();
    eventually("the message that tipped the budget", () -> heard.contains(large));
    assertThrownOut();
  }

  @Test
  void aNewGossipStreamReplacesTheOldOneButNotForEver() {
    var connection = connect();
    var last = open(connection, stream -> writeUnfinished(stream, 3 << 20));
    eventually("sent", last.sent()::isDone);
    for (var i = 0; i < 4; i++) {
      var next = open(connection, stream -> writeUnfinished(stream, 3 << 20));
      eventually("replaced", last.gone()::isDone);
      eventually("sent", next.sent()::isDone);
      last = next;
    }
    awaitArrival(last);
    assertThat(adversary.connections()).containsExactly(connection);
    open(connection, _ -> {});
    assertThrownOut();
  }

  @Test
  void streamsOnWhichNothingIsAskedTakeNobodysCapacity() {
    var echo = TestHosts.protocol("/echo/1", 100, 100, 8);
    host.serve(echo, (_, request) -> Optional.of(request));
    var connection = connect();
    for (var i = 0; i < 100; i++) {
      var unresponsive = new Deed(_ -> {});
      connection.open(List.of(echo.name()), unresponsive);
      eventually("opened", unresponsive.opened()::isDone);
    }
    var response = honest.request(host.peerId(), echo, ByteString.copyFromUtf8("hello"));
    assertThat(response.toCompletableFuture().join())
        .isEqualTo(new RequestResult.Received(ByteString.copyFromUtf8("hello")));
  }

  @Test
  void forgeriesAreGraylisted() {
    // One that refuses our own stream would be no gossip peer any more and have no score.
    adversary.handle(GOSSIP, (_, stream, _) -> new BlackHole(stream));
    gossip(stream -> {
      for (var i = 0; i < 2000; i++) {
        var forged =
            GossipMessage.newBuilder()
                .setData(ByteString.copyFromUtf8("forged " + i))
                .setTopic(TOPIC);
        stream.write(
            FrameAssembler.frame(Rpc.newBuilder().addPublish(forged).build().toByteString()));
      }
    });
    var bad = adversary.identity().peerId();
    eventually(
        "graylisted",
        () ->
            host.gossip().stats().toCompletableFuture().join().scores().getOrDefault(bad, 0.0)
                < -5);
    // Two are enough, and the score takes minutes to decay to the threshold again.
    assertThat(host.gossip().stats().toCompletableFuture().join().invalid()).isEqualTo(2);
    assertHonestTrafficContinues();
  }

  @Test
  void aPeerThatNeverReadsDelaysNobody() {
    adversary.handle(GOSSIP, (_, stream, _) -> new BlackHole(stream));
    gossip(stream -> {
      var subscription = Rpc.Subscription.newBuilder().setSubscribe(true).setTopic(TOPIC);
      stream.write(
          FrameAssembler.frame(
              Rpc.newBuilder().addSubscriptions(subscription).build().toByteString()));
    });
    var bad = adversary.identity().peerId();
    eventually("meshed", () -> isMeshed(host, bad));
    var large = new byte[1 << 20];
    for (var i = 0; i < 30; i++) {
      large[0] = (byte) i;
      var data = ByteString.copyFrom(large);
      eventually("room for the honest peer", () -> reachesTheHonestPeer(data));
    }
    eventually(
        "the honest peer gets them all",
        () -> honest.gossip().stats().toCompletableFuture().join().accepted() == 30);
    assertHonestTrafficContinues();
  }

  private boolean reachesTheHonestPeer(ByteString data) {
    var published = host.gossip().publish(TOPIC, data).toCompletableFuture().join();
    return published.recipients().contains(honest.peerId());
  }

  private void assertThrownOut() {
    eventually("thrown out", () -> adversary.connections().isEmpty());
    assertHonestTrafficContinues();
  }

  private void assertHonestTrafficContinues() {
    var data = ByteString.copyFromUtf8("honest");
    honest.gossip().publish(TOPIC, data).toCompletableFuture().join();
    eventually("the honest message", () -> heard.contains(data));
  }

  private Connection connect() {
    return adversary.dial(host.addresses().getFirst()).toCompletableFuture().join();
  }

  /** Opens a gossip stream to the host and does something bad with it. */
  private Deed gossip(Consumer<YamuxStream> deed) {
    return open(connect(), deed);
  }

  private static Deed open(Connection connection, Consumer<YamuxStream> deed) {
    var done = new Deed(deed);
    connection.open(List.of(GOSSIP), done);
    return done;
  }

  /** Sends so much of a frame that has one byte more. */
  private static void writeUnfinished(YamuxStream stream, int size) {
    stream.write(Unpooled.wrappedBuffer(TestBytes.varint(size + 1)));
    stream.write(Unpooled.wrappedBuffer(new byte[size]));
  }

  /**
   * Returns when the host has read what the deed has sent: the response to a ping comes after it.
   */
  private void awaitArrival(Deed deed) {
    eventually("done", deed.opened()::isDone);
    ping.ping(host.peerId()).toCompletableFuture().join();
  }

  private static boolean isMeshed(Libp2pHost with, PeerId peer) {
    var mesh = with.gossip().stats().toCompletableFuture().join().mesh();
    return mesh.containsKey(TOPIC) && mesh.get(TOPIC).contains(peer);
  }

  private static GossipConfig smallBudgets() {
    return TestHosts.budgets(4 << 20, 4 << 20);
  }

  private static Libp2pHost start(GossipConfig gossip) {
    var config = TestHosts.with(HostConfig.listeningOn("/ip4/127.0.0.1/tcp/0"), gossip);
    return Libp2pHost.start(config, Identity.generate(), InstantSource.system());
  }

  /** What the adversary does with a stream; {@code sent} when more than a window is through. */
  private record Deed(
      Consumer<YamuxStream> deed,
      CompletableFuture<Void> opened,
      CompletableFuture<Void> sent,
      CompletableFuture<Void> gone)
      implements StreamOpener, StreamListener {

    Deed(Consumer<YamuxStream> deed) {
      this(deed, new CompletableFuture<>(), new CompletableFuture<>(), new CompletableFuture<>());
    }

    @Override
    public StreamListener opened(YamuxStream stream, String protocol) {
      deed.accept(stream);
      opened.complete(null);
      return this;
    }

    @Override
    public void failed(Throwable cause) {
      throw new AssertionError(cause);
    }

    @Override
    public void received(YamuxStream from, ByteBuf bytes) {}

    @Override
    public void remoteClosed(YamuxStream from) {}

    @Override
    public void drained(YamuxStream stream) {
      sent.complete(null);
    }

    @Override
    public void aborted(YamuxStream from) {
      gone.complete(null);
    }
  }

  /** Takes bytes and never frees capacity for more. */
  private record BlackHole(YamuxStream stream) implements StreamListener {

    @Override
    public void received(YamuxStream from, ByteBuf bytes) {}

    @Override
    public void remoteClosed(YamuxStream from) {}

    @Override
    public void aborted(YamuxStream from) {}
  }
}
