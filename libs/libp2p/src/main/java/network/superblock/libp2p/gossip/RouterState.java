package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import network.superblock.libp2p.gossip.GossipEffect.Priority;
import network.superblock.libp2p.gossip.GossipEffect.Send;
import network.superblock.libp2p.gossip.api.GossipConfig;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.proto.GossipMessage;
import network.superblock.libp2p.proto.Rpc;
import network.superblock.libp2p.wire.LruMap;

/**
 * The gossipsub router's mutable state, confined to one thread. Its collections are ordered, so
 * that runs are deterministic.
 */
final class RouterState {

  private static final long MAX_CACHED_BYTES = 32L << 20;
  private static final int CACHED_HEARTBEATS = 12;
  private static final int ADVERTISED_HEARTBEATS = 3;
  private static final int MAX_SEEN = 200_000;

  final GossipConfig config;
  final Random random;
  final SortedMap<PeerId, PeerState> peers = new TreeMap<>();
  final SortedMap<String, SortedSet<PeerId>> mesh = new TreeMap<>();
  final SortedMap<String, Fanout> fanout = new TreeMap<>();
  final Map<ByteString, AwaitedMessage> awaited =
      new TreeMap<>(ByteString.unsignedLexicographicalComparator());
  final SequencedMap<LocalId, Long> seenAt = new LruMap<>(MAX_SEEN);
  final MessageCache cache =
      new MessageCache(CACHED_HEARTBEATS, ADVERTISED_HEARTBEATS, MAX_CACHED_BYTES);
  final PeerScores scores;
  final List<GossipEffect> effects = new ArrayList<>();
  private final SortedMap<PeerId, Rpc.Builder> controls = new TreeMap<>();

  /** The time of the event that the gossip router is processing, in nanoseconds. */
  long now;

  /** Gossipsub's fanout: the peers for a topic that we publish to without being subscribed. */
  static final class Fanout {
    final TreeSet<PeerId> peers = new TreeSet<>();
    long publishedAt;
  }

  /** A message requested with IWANT, which the peer must deliver by the deadline. */
  record AwaitedMessage(PeerId peer, long deadline) {}

  RouterState(GossipConfig config, Random random, long now) {
    this.config = config;
    this.random = random;
    this.now = now;
    this.scores = new PeerScores(config.behaviourWeight(), now);
  }

  boolean isJoined(String topic) {
    return mesh.containsKey(topic);
  }

  SortedSet<PeerId> meshOf(String topic) {
    return mesh.getOrDefault(topic, Collections.emptySortedSet());
  }

  boolean isDialled(PeerId peer) {
    var state = peers.get(peer);
    return state != null && state.dialled;
  }

  /** Returns the peers that subscribe to a gossip topic and match the predicate. */
  List<PeerId> subscribers(String topic, Predicate<PeerId> test) {
    return peers.entrySet().stream()
        .filter(entry -> entry.getValue().topics.contains(topic) && test.test(entry.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns at most {@code count} items in random order. */
  <T> List<T> pick(Collection<T> from, int count) {
    var shuffled = new ArrayList<>(from);
    Collections.shuffle(shuffled, random);
    return shuffled.subList(0, Math.clamp(count, 0, shuffled.size()));
  }

  /**
   * Updates the set of peers to which we publish on a topic: removes those whose score is too low,
   * and adds other subscribers until it has the target size of a gossipsub mesh.
   */
  void refill(String topic, SortedSet<PeerId> chosen) {
    chosen.removeIf(peer -> !scores.mayPublishTo(peer));
    var others = subscribers(topic, peer -> !chosen.contains(peer) && scores.mayPublishTo(peer));
    chosen.addAll(pick(others, Meshes.DEGREE - chosen.size()));
  }

  /**
   * Returns the pending gossipsub RPC for a peer. Control messages are added to it, so that they
   * are sent together.
   */
  Rpc.Builder rpcTo(PeerId peer) {
    return controls.computeIfAbsent(peer, _ -> Rpc.newBuilder());
  }

  Rpc.Control.Builder controlTo(PeerId peer) {
    return rpcTo(peer).getControlBuilder();
  }

  void send(Collection<PeerId> to, GossipMessage message, Priority priority) {
    var rpc = Rpc.newBuilder().addPublish(message).build();
    if (!to.isEmpty()) {
      effects.add(new Send(new TreeSet<>(to), rpc, priority));
    }
  }

  List<GossipEffect> drainEffects() {
    controls.forEach((to, rpc) ->
        effects.add(new Send(new TreeSet<>(List.of(to)), rpc.build(), Priority.CONTROL)));
    controls.clear();
    var drained = List.copyOf(effects);
    effects.clear();
    return drained;
  }
}
