package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.libp2p.gossip.api.GossipConfig;
import network.superblock.libp2p.gossip.api.GossipStats;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.proto.Rpc;

/**
 * Implements gossipsub without I/O: it takes an event and the time, and returns effects. It is
 * deterministic for the same random source. Confined to one thread.
 */
final class GossipRouter {

  private final RouterState state;
  private final Meshes meshes;
  private final MessageRelay relay;
  private final LazyGossip gossip;

  GossipRouter(GossipConfig config, MessageSigner signer, Random random, long now) {
    this.state = new RouterState(config, random, now);
    this.meshes = new Meshes(state);
    this.relay = new MessageRelay(state, signer);
    this.gossip = new LazyGossip(state);
  }

  List<GossipEffect> on(GossipEvent event, long now) {
    state.now = now;
    switch (event) {
      case GossipEvent.PeerConnected e -> meshes.connect(e.peer(), e.dialled());
      case GossipEvent.VersionAgreed e -> agree(e);
      case GossipEvent.PeerLost e -> meshes.disconnect(e.peer());
      case GossipEvent.RpcReceived e -> receive(e.peer(), e.rpc());
      case GossipEvent.TopicJoined e -> meshes.join(e.topic());
      case GossipEvent.TopicLeft e -> meshes.leave(e.topic());
      case GossipEvent.MessageAuthored e -> relay.author(e.topic(), e.data());
      case GossipEvent.MessageValidated e -> relay.applyVerdict(e.id(), e.verdict());
      case GossipEvent.ApplicationScored e -> state.scores.application(e.peer(), e.score());
      case GossipEvent.HeartbeatDue _ -> heartbeat();
    }
    return state.drainEffects();
  }

  GossipStats stats() {
    var scores = new TreeMap<PeerId, Double>();
    state.peers.keySet().forEach(peer -> scores.put(peer, state.scores.of(peer)));
    var mesh = new TreeMap<String, SortedSet<PeerId>>();
    state.mesh.forEach(
        (topic, peers) -> mesh.put(topic, Collections.unmodifiableSortedSet(new TreeSet<>(peers))));
    return new GossipStats(scores, mesh, relay.invalid, relay.accepted, relay.pending.size());
  }

  private void agree(GossipEvent.VersionAgreed agreed) {
    var peer = state.peers.get(agreed.peer());
    if (peer != null) {
      peer.speaksIDontWant = agreed.speaksIDontWant();
    }
  }

  private void receive(PeerId peer, Rpc rpc) {
    var sender = state.peers.get(peer);
    if (sender == null) {
      return;
    }
    if (state.scores.isGraylisted(peer)) {
      return;
    }
    rpc.getSubscriptionsList().forEach(change -> meshes.onSubscription(peer, sender, change));
    for (var message : rpc.getPublishList()) {
      // Recheck the peer's score per message: one RPC may hold thousands of forged messages.
      if (state.scores.isGraylisted(peer)) {
        return;
      }
      relay.receive(peer, message);
    }
    var control = rpc.getControl();
    control.getIHaveList().forEach(have -> gossip.onIHave(peer, sender, have));
    gossip.onIWant(peer, sender, ids(control.getIWantList()));
    control.getGraftList().forEach(graft -> meshes.onGraft(peer, graft.getTopic()));
    control.getPruneList().forEach(prune -> meshes.onPrune(peer, prune));
    gossip.onIDontWant(sender, ids(control.getIDontWantList()));
  }

  private static List<ByteString> ids(List<Rpc.Ids> lists) {
    return lists.stream().flatMap(list -> list.getIdsList().stream()).toList();
  }

  private void heartbeat() {
    gossip.penaliseBrokenPromises();
    state.scores.decay(state.now);
    relay.heartbeat();
    meshes.heartbeat();
    state.mesh.forEach(gossip::advertise);
    state.fanout.forEach((topic, fanout) -> gossip.advertise(topic, fanout.peers));
    state.cache.shift();
    state.peers.values().forEach(peer -> peer.usage = new PeerState.Usage());
  }
}
