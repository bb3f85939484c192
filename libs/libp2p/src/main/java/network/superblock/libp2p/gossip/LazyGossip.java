package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.proto.Rpc;

/** Advertises, requests and declines gossip messages by id (IHAVE, IWANT and IDONTWANT). */
final class LazyGossip {

  /** Limits the bytes that one IWANT can make us send. */
  private static final long MAX_RESPONSE_BYTES = 16L << 20;

  /** The maximum IDONTWANT ids per peer and heartbeat, as in js-libp2p. */
  private static final int MAX_NOT_WANTED = 512;

  private static final int IDS_PER_HEARTBEAT = 5000;
  private static final int I_HAVES_PER_HEARTBEAT = 10;
  private static final int RETRANSMISSIONS = 3;
  private static final Duration FOLLOW_UP = Duration.ofSeconds(3);
  private static final int MIN_ADVERTISED_PEERS = 6;
  private static final double ADVERTISED_SHARE = 0.25;

  private final RouterState state;

  LazyGossip(RouterState state) {
    this.state = state;
  }

  void onIHave(PeerId peer, PeerState sender, Rpc.IHave have) {

    if (!state.isJoined(have.getTopic()) || !state.scores.mayGossipWith(peer)) {
      return;
    }
    if (++sender.usage.iHaves > I_HAVES_PER_HEARTBEAT) {
      return;
    }
    var missing = distinct(have.getIdsList());
    missing.removeIf(id -> state.seenAt.containsKey(new LocalId(have.getTopic(), id)));
    missing.removeIf(state.awaited::containsKey);
    var ask = state.pick(missing, IDS_PER_HEARTBEAT - sender.usage.iWantIdsSent);
    if (ask.isEmpty()) {
      return;
    }
    sender.usage.iWantIdsSent += ask.size();
    state.controlTo(peer).addIWantBuilder().addAllIds(ask);
    // To detect peers that advertise messages but never deliver them, track one random message id
    // per IWANT. That saves memory, and the peer cannot predict which.
    var deadline = state.now + FOLLOW_UP.toNanos();
    state.awaited.put(ask.getFirst(), new RouterState.AwaitedMessage(peer, deadline));
  }

  void onIWant(PeerId peer, PeerState sender, List<ByteString> ids) {
    if (!state.scores.mayGossipWith(peer)) {
      return;
    }

    var budget = MAX_RESPONSE_BYTES;
    for (var id : distinct(ids)) {
      if (++sender.usage.iWantIdsReceived > IDS_PER_HEARTBEAT) {
        return;
      }
      if (sender.unwanted.contains(id)) {
        continue;
      }
      var message = state.cache.request(id, peer, RETRANSMISSIONS);
      if (message.isEmpty()) {
        continue;
      }
      budget -= message.get().getData().size();
      if (budget < 0) {
        return;
      }
      state.send(List.of(peer), message.get(), GossipEffect.Priority.FORWARD);
    }
  }

  /**
   * Removes duplicate message ids, and keeps their order. Uses a tree set, because a peer could
   * make a hash set take quadratic time by choosing ids that collide.
   */
  private static List<ByteString> distinct(List<ByteString> ids) {
    var seen = new TreeSet<>(ByteString.unsignedLexicographicalComparator());
    return new ArrayList<>(ids.stream().filter(seen::add).toList());
  }

  void onIDontWant(PeerState sender, List<ByteString> ids) {
    for (var id : ids) {
      if (++sender.usage.iDontWantIdsReceived <= MAX_NOT_WANTED) {
        sender.unwanted.add(id);
      }
    }
  }

  void penaliseBrokenPromises() {
    for (var entry : state.awaited.entrySet().stream().map(Map.Entry::copyOf).toList()) {
      if (state.now - entry.getValue().deadline() < 0) {
        continue;
      }
      state.scores.misbehaved(entry.getValue().peer(), 1);
      state.awaited.remove(entry.getKey());
    }
  }

  /**
   * Advertises a topic's recent messages (gossipsub IHAVE) to some of its subscribers, except those
   * in {@code served}, to which we already send the full messages.
   */
  void advertise(String topic, SortedSet<PeerId> served) {
    var ids = state.cache.recent(topic);
    if (ids.isEmpty()) {
      return;
    }
    var others =
        state.subscribers(
            topic, peer -> !served.contains(peer) && state.scores.mayGossipWith(peer));

    var count = Math.max(MIN_ADVERTISED_PEERS, (int) (ADVERTISED_SHARE * others.size()));
    for (var peer : state.pick(others, count)) {
      var advertised = state.pick(ids, IDS_PER_HEARTBEAT);
      state.controlTo(peer).addIHaveBuilder().setTopic(topic).addAllIds(advertised);
    }
  }
}
