package network.superblock.libp2p.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.libp2p.gossip.api.GossipConfig;
import network.superblock.libp2p.gossip.api.ReceivedMessage;
import network.superblock.libp2p.gossip.api.SignaturePolicy;
import network.superblock.libp2p.gossip.api.Verdict;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.KeyType;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.proto.GossipMessage;
import network.superblock.libp2p.proto.Rpc;

/** One router among peers that the test plays. */
final class RouterScenario {

  static final String TOPIC = "t";

  // Deriving a public key is slow, and a simulated network asks for each message's sender.
  private static final Map<Integer, PeerId> PEERS = new ConcurrentHashMap<>();

  final Identity self = identity(0);
  final GossipRouter router;
  private long now = 1_000_000_000L;
  private List<GossipEffect> effects = List.of();

  RouterScenario(GossipConfig config) {
    this.router =
        new GossipRouter(
            config, new MessageSigner(config.signatures(), self, 1), new Random(42), now);
  }

  static RouterScenario joined() {
    var scenario = new RouterScenario(GossipConfig.DEFAULT);
    scenario.when(new GossipEvent.TopicJoined(TOPIC));
    return scenario;
  }

  static Identity identity(int number) {
    return new Identity(KeyType.ED25519, ByteString.fromHex(String.format("%064x", number)));
  }

  static PeerId peer(int number) {
    return PEERS.computeIfAbsent(number, _ -> identity(number).peerId());
  }

  static GossipMessage messageOf(int author, int content) {
    var authority = new MessageSigner(SignaturePolicy.STRICT_SIGN, identity(author), content);
    return authority.author(TOPIC, ByteString.copyFromUtf8("message " + content));
  }

  static ByteString idOf(GossipMessage message) {
    return MessageIdScheme.of(message);
  }

  /** Connects subscribed peers 1 to {@code count}, which dialled us. */
  RouterScenario withPeers(int count) {
    for (var i = 1; i <= count; i++) {
      connect(i, false);
    }
    return this;
  }

  RouterScenario connect(int number, boolean dialled) {
    when(new GossipEvent.PeerConnected(peer(number), dialled));
    when(new GossipEvent.VersionAgreed(peer(number), true));
    return receive(number, subscription(true));
  }

  RouterScenario receive(int number, Rpc rpc) {
    return when(new GossipEvent.RpcReceived(peer(number), rpc));
  }

  RouterScenario graft(int number) {
    return receive(number, control(it -> it.addGraftBuilder().setTopic(TOPIC)));
  }

  RouterScenario prune(int number, long seconds) {
    return receive(number, control(it -> it.addPrune(pruneFor(seconds))));
  }

  RouterScenario iHave(int number, ByteString... ids) {
    return receive(
        number, control(it -> it.addIHaveBuilder().setTopic(TOPIC).addAllIds(List.of(ids))));
  }

  RouterScenario iWant(int number, ByteString... ids) {
    return receive(number, control(it -> it.addIWantBuilder().addAllIds(List.of(ids))));
  }

  RouterScenario validate(GossipMessage message, Verdict verdict) {
    return when(new GossipEvent.MessageValidated(new LocalId(TOPIC, idOf(message)), verdict));
  }

  RouterScenario heartbeat() {
    now += Duration.ofMillis(500).toNanos();
    return when(new GossipEvent.HeartbeatDue());
  }

  RouterScenario heartbeats(Duration time) {
    IntStream.range(0, (int) (time.toMillis() / 500)).forEach(_ -> heartbeat());
    return this;
  }

  RouterScenario when(GossipEvent event) {
    effects = router.on(event, now);
    return this;
  }

  /** What the last event made the router send to a peer. */
  List<Rpc> sentTo(int number) {
    return sends()
        .filter(send -> send.to().contains(peer(number)))
        .map(GossipEffect.Send::rpc)
        .toList();
  }

  Stream<GossipEffect.Send> sends() {
    return effects.stream()
        .filter(GossipEffect.Send.class::isInstance)
        .map(GossipEffect.Send.class::cast);
  }

  List<ReceivedMessage> validated() {
    return effects.stream()
        .filter(GossipEffect.Validate.class::isInstance)
        .map(effect -> ((GossipEffect.Validate) effect).message())
        .toList();
  }

  List<Rpc.Prune> prunesTo(int number) {
    return sentTo(number).stream()
        .flatMap(rpc -> rpc.getControl().getPruneList().stream())
        .toList();
  }

  List<ByteString> wantedFrom(int number) {
    return sentTo(number).stream()
        .flatMap(rpc -> rpc.getControl().getIWantList().stream())
        .flatMap(ids -> ids.getIdsList().stream())
        .toList();
  }

  List<GossipMessage> messagesTo(int number) {
    return sentTo(number).stream().flatMap(rpc -> rpc.getPublishList().stream()).toList();
  }

  SortedSet<PeerId> mesh() {
    return router.stats().mesh().getOrDefault(TOPIC, new TreeSet<>());
  }

  int meshSize() {
    return mesh().size();
  }

  boolean inMesh(int number) {
    return mesh().contains(peer(number));
  }

  double score(int number) {
    return Optional.ofNullable(router.stats().scores().get(peer(number))).orElseThrow();
  }

  RouterScenario sendsNothing() {
    assertThat(effects).isEmpty();
    return this;
  }

  /** The peers that are told of messages by the last event. */
  List<PeerId> advertisedTo() {
    var told = new ArrayList<PeerId>();
    sends()
        .filter(send -> !send.rpc().getControl().getIHaveList().isEmpty())
        .forEach(send -> told.addAll(send.to()));
    return told;
  }

  static Rpc control(Consumer<Rpc.Control.Builder> content) {
    var rpc = Rpc.newBuilder();
    content.accept(rpc.getControlBuilder());
    return rpc.build();
  }

  static Rpc.Prune pruneFor(long seconds) {
    return Rpc.Prune.newBuilder().setTopic(TOPIC).setBackOffSeconds(seconds).build();
  }

  static Rpc subscription(boolean subscribe) {
    return Rpc.newBuilder()
        .addSubscriptions(Rpc.Subscription.newBuilder().setTopic(TOPIC).setSubscribe(subscribe))
        .build();
  }

  static Rpc rpcOf(GossipMessage message) {
    return Rpc.newBuilder().addPublish(message).build();
  }

  static GossipMessage unsigned(String topic, ByteString data) {
    return GossipMessage.newBuilder().setTopic(topic).setData(data).build();
  }
}
