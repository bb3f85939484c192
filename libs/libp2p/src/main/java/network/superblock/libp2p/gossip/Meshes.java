package network.superblock.libp2p.gossip;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.proto.Rpc;

/** Maintains each topic's mesh of peers. See gossipsub 1.1, "Pruning" and "Heartbeat". */
final class Meshes {

  /** The target number of peers in a gossipsub mesh; {@code LOW} and {@code HIGH} bound it. */
  static final int DEGREE = 8;

  private static final int LOW = 6;
  private static final int HIGH = 12;

  /** The minimum number of outbound peers in a mesh, as a defence against eclipse attacks. */
  private static final int OUTBOUND = 2;

  private static final int BEST_KEPT = 4;
  private static final int OPPORTUNISTIC_HEARTBEATS = 60;
  private static final int OPPORTUNISTIC_PEERS = 2;
  private static final double OPPORTUNISTIC_THRESHOLD = 0.5;
  private static final int MAX_TOPICS = 128;
  private static final Duration FANOUT_TTL = Duration.ofMinutes(1);
  private static final Duration PRUNE_BACK_OFF = Duration.ofMinutes(1);
  private static final Duration UNSUBSCRIBE_BACK_OFF = Duration.ofSeconds(10);
  private static final Duration GRAFT_FLOOD = Duration.ofSeconds(10);
  private static final long MAX_BACK_OFF_SECONDS = 3600;

  private final RouterState state;
  private final Map<TopicPeer, PruneBackOff> backOffs = new HashMap<>();
  private long heartbeats;

  private record TopicPeer(PeerId peer, String topic) {}

  private record PruneBackOff(long from, long until) {}

  Meshes(RouterState state) {
    this.state = state;
  }

  void connect(PeerId peer, boolean dialled) {
    if (state.peers.containsKey(peer)) {
      return;
    }
    state.peers.put(peer, new PeerState(dialled));
    state.scores.connect(peer);
    for (var topic : state.mesh.keySet()) {
      announce(peer, topic, true);
    }
  }

  void disconnect(PeerId peer) {
    if (state.peers.remove(peer) == null) {
      return;
    }
    state.mesh.values().forEach(peers -> peers.remove(peer));
    state.fanout.values().forEach(fanout -> fanout.peers.remove(peer));
    state.awaited.values().removeIf(awaited -> awaited.peer().equals(peer));
    state.scores.disconnect(peer, state.now);
  }

  void join(String topic) {
    if (state.isJoined(topic)) {
      return;
    }
    for (var peer : state.peers.keySet()) {
      announce(peer, topic, true);
    }
    var fanout = state.fanout.remove(topic);
    state.mesh.put(topic, new TreeSet<>());
    if (fanout != null) {
      fanout.peers.stream().filter(graftable(topic)::contains).forEach(peer -> graft(peer, topic));
    }
    fill(topic);
  }

  void leave(String topic) {
    if (!state.isJoined(topic)) {
      return;
    }
    for (var peer : List.copyOf(state.meshOf(topic))) {
      prune(peer, topic, UNSUBSCRIBE_BACK_OFF);
    }
    state.mesh.remove(topic);
    for (var peer : state.peers.keySet()) {
      announce(peer, topic, false);
    }
  }

  void onSubscription(PeerId peer, PeerState sender, Rpc.Subscription change) {
    if (change.getSubscribe()) {
      if (sender.topics.size() < MAX_TOPICS) {
        sender.topics.add(change.getTopic());
      }
      return;
    }
    sender.topics.remove(change.getTopic());
    var inMesh = state.mesh.get(change.getTopic());
    if (inMesh != null) {
      inMesh.remove(peer);
    }
    var fanout = state.fanout.get(change.getTopic());
    if (fanout != null) {
      fanout.peers.remove(peer);
    }
  }

  /**
   * Handles a GRAFT: adds the peer to the topic's mesh, or responds with a PRUNE. Never responds
   * with a GRAFT, because two peers would then loop forever.
   */
  void onGraft(PeerId peer, String topic) {
    var inMesh = state.mesh.get(topic);
    if (inMesh == null || inMesh.contains(peer)) {
      return;
    }
    var backOff = backOff(peer, topic);
    if (backOff.isPresent()) {
      var flooding = state.now - backOff.get().from() < GRAFT_FLOOD.toNanos();
      state.scores.misbehaved(peer, flooding ? 2 : 1);
    }
    var isFull = inMesh.size() >= HIGH && !state.isDialled(peer);
    if (backOff.isEmpty() && !isFull && state.scores.of(peer) >= 0) {
      inMesh.add(peer);
    } else {
      prune(peer, topic, PRUNE_BACK_OFF);
    }
  }

  void onPrune(PeerId peer, Rpc.Prune prune) {
    var inMesh = state.mesh.get(prune.getTopic());
    if (inMesh == null) {
      return;
    }
    inMesh.remove(peer);
    var asked = Math.min(prune.getBackOffSeconds(), MAX_BACK_OFF_SECONDS);
    startBackOff(peer, prune.getTopic(), asked > 0 ? Duration.ofSeconds(asked) : PRUNE_BACK_OFF);
  }

  void heartbeat() {
    heartbeats++;
    backOffs.values().removeIf(backOff -> state.now - backOff.until() >= 0);
    state.mesh.forEach(this::maintain);
    state
        .fanout
        .values()
        .removeIf(fanout -> state.now - fanout.publishedAt >= FANOUT_TTL.toNanos());
    state.fanout.forEach((topic, fanout) -> state.refill(topic, fanout.peers));
  }

  private void maintain(String topic, SortedSet<PeerId> peers) {
    for (var peer : List.copyOf(peers)) {
      if (state.scores.of(peer) < 0) {
        prune(peer, topic, PRUNE_BACK_OFF);
      }
    }
    if (peers.size() < LOW) {
      fill(topic);
    }
    if (peers.size() > HIGH) {
      shrink(topic);
    }
    if (peers.size() >= LOW) {
      graftOutbound(topic);
    }
    if (heartbeats % OPPORTUNISTIC_HEARTBEATS == 0) {
      graftBetter(topic);
    }
  }

  /** Prunes a gossipsub mesh, keeping the best peers, some random ones and enough outbound ones. */
  private void shrink(String topic) {

    var ranked = new ArrayList<>(state.pick(state.meshOf(topic), Integer.MAX_VALUE));
    ranked.sort(Comparator.comparingDouble(state.scores::of).reversed());
    var order = new ArrayList<>(ranked.subList(0, BEST_KEPT));
    order.addAll(state.pick(ranked.subList(BEST_KEPT, ranked.size()), ranked.size()));
    var kept = new ArrayList<>(order.subList(0, DEGREE));
    var rest = new ArrayList<>(order.subList(DEGREE, order.size()));
    var missing = OUTBOUND - countDialled(kept);
    for (var peer : rest.stream().filter(state::isDialled).limit(Math.max(missing, 0)).toList()) {
      var replaced = kept.reversed().stream().filter(p -> !state.isDialled(p)).findFirst();
      if (replaced.isEmpty()) {
        break;
      }
      kept.remove(replaced.get());
      kept.add(peer);
    }
    order.stream()
        .filter(peer -> !kept.contains(peer))
        .forEach(p -> prune(p, topic, PRUNE_BACK_OFF));
  }

  private void graftOutbound(String topic) {
    var missing = OUTBOUND - countDialled(List.copyOf(state.meshOf(topic)));
    var candidates = graftable(topic).stream().filter(state::isDialled).toList();
    state.pick(candidates, missing).forEach(peer -> graft(peer, topic));
  }

  /** Adds higher-scoring peers to a low-scoring gossipsub mesh, which an attacker may control. */
  private void graftBetter(String topic) {
    var inMesh = state.meshOf(topic);
    if (inMesh.size() < 2) {
      return;
    }
    var median = inMesh.stream().map(state.scores::of).sorted().skip(inMesh.size() / 2).findFirst();
    if (median.isEmpty() || median.get() >= OPPORTUNISTIC_THRESHOLD) {
      return;
    }
    var better =
        graftable(topic).stream().filter(peer -> state.scores.of(peer) > median.get()).toList();
    state.pick(better, OPPORTUNISTIC_PEERS).forEach(peer -> graft(peer, topic));
  }

  private int countDialled(List<PeerId> peers) {
    return (int) peers.stream().filter(state::isDialled).count();
  }

  private void fill(String topic) {
    var missing = DEGREE - state.meshOf(topic).size();
    state.pick(graftable(topic), missing).forEach(peer -> graft(peer, topic));
  }

  private void graft(PeerId peer, String topic) {
    if (state.meshOf(topic).add(peer)) {
      state.controlTo(peer).addGraftBuilder().setTopic(topic);
    }
  }

  private void prune(PeerId peer, String topic, Duration backOff) {
    state.meshOf(topic).remove(peer);
    state.controlTo(peer).addPruneBuilder().setTopic(topic).setBackOffSeconds(backOff.toSeconds());
    startBackOff(peer, topic, backOff);
  }

  private void startBackOff(PeerId peer, String topic, Duration length) {
    var fresh = new PruneBackOff(state.now, state.now + length.toNanos());
    backOffs.merge(new TopicPeer(peer, topic), fresh, (a, b) -> a.until() - b.until() >= 0 ? a : b);
  }

  private Optional<PruneBackOff> backOff(PeerId peer, String topic) {
    return Optional.ofNullable(backOffs.get(new TopicPeer(peer, topic)))
        .filter(backOff -> state.now - backOff.until() < 0);
  }

  private List<PeerId> graftable(String topic) {
    var inMesh = state.meshOf(topic);
    return state.subscribers(
        topic,
        peer ->
            !inMesh.contains(peer) && backOff(peer, topic).isEmpty() && state.scores.of(peer) >= 0);
  }

  private void announce(PeerId peer, String topic, boolean subscribed) {
    state.rpcTo(peer).addSubscriptionsBuilder().setSubscribe(subscribed).setTopic(topic);
  }
}
