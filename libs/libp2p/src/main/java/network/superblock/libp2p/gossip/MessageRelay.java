package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.libp2p.gossip.api.ReceivedMessage;
import network.superblock.libp2p.gossip.api.Verdict;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.proto.GossipMessage;

/** Receives, validates and forwards gossip messages, and publishes this host's own. */
final class MessageRelay {

  private static final Duration SEEN_TTL = Duration.ofMinutes(2);
  private static final int I_DONT_WANT_FROM_BYTES = 1000;

  private final RouterState state;
  private final MessageSigner signer;
  final PendingMessages pending = new PendingMessages();
  long invalid;
  long accepted;

  MessageRelay(RouterState state, MessageSigner signer) {
    this.state = state;
    this.signer = signer;
  }

  void author(String topic, ByteString data) {
    var message = signer.author(topic, data);
    var id = MessageIdScheme.of(message);
    state.seenAt.put(new LocalId(topic, id), state.now);
    state.cache.put(id, message);
    var recipients = recipients(topic);
    state.send(recipients, message, GossipEffect.Priority.OWN);
    state.effects.add(new GossipEffect.Authored(id, recipients));
  }

  void receive(PeerId sender, GossipMessage message) {
    if (!state.isJoined(message.getTopic())) {
      return;
    }
    var id = new LocalId(message.getTopic(), MessageIdScheme.of(message));
    if (state.seenAt.containsKey(id)) {
      pending.carriedBy(id, sender);
      return;
    }
    if (message.getFrom().equals(signer.self().multihash())) {
      return;
    }
    // Verify the signature before marking the gossip message's id as seen, or a forgery would
    // suppress the genuine message.
    if (!signer.accepts(message)) {
      invalid++;
      state.scores.deliveredInvalid(sender, message.getTopic());
      return;
    }
    state.awaited.remove(id.id());
    queueForValidation(sender, id, message);
  }

  void applyVerdict(LocalId id, Verdict verdict) {
    var held = pending.remove(id);
    if (held.isEmpty()) {
      return;
    }
    switch (verdict) {
      case ACCEPT -> accept(id, held.get());
      case IGNORE -> {}
      case REJECT ->
          held.get().carriers().forEach(peer -> state.scores.deliveredInvalid(peer, id.topic()));
    }
  }

  void heartbeat() {
    pending.expire(state.now);
    var oldest = state.seenAt.values().iterator();
    while (oldest.hasNext() && state.now - oldest.next() >= SEEN_TTL.toNanos()) {
      oldest.remove();
    }
  }

  // If the validation buffer is full, drop the gossip message without marking it as seen, so that
  // it can be received again.
  private void queueForValidation(PeerId sender, LocalId id, GossipMessage message) {
    if (!pending.hasCapacity(sender, message.getData().size())) {
      return;
    }
    state.seenAt.putIfAbsent(id, state.now);
    pending.add(id, message, sender, state.now);
    sendIDontWant(sender, id, message);
    var author = MessageSigner.authorOf(message);
    var received = new ReceivedMessage(id.id(), id.topic(), message.getData(), author, sender);
    state.effects.add(new GossipEffect.Validate(id, received));
  }

  private void accept(LocalId id, PendingMessages.HeldMessage held) {
    accepted++;
    state.scores.delivered(held.source(), id.topic());
    state.cache.put(id.id(), held.message());
    var author = MessageSigner.authorOf(held.message());
    var to =
        state.meshOf(id.topic()).stream()
            .filter(peer -> !held.carriers().contains(peer))
            .filter(peer -> author.isEmpty() || !author.get().equals(peer))
            .filter(peer -> wants(peer, id.id()))
            .toList();
    state.send(to, held.message(), GossipEffect.Priority.FORWARD);
  }

  /** Sends IDONTWANT for a large message, so that mesh peers do not send duplicates. */
  private void sendIDontWant(PeerId sender, LocalId id, GossipMessage message) {
    if (message.getData().size() < I_DONT_WANT_FROM_BYTES) {
      return;
    }
    for (var peer : state.meshOf(id.topic())) {
      var known = state.peers.get(peer);
      if (known != null && known.speaksIDontWant && !peer.equals(sender)) {
        state.controlTo(peer).addIDontWantBuilder().addIds(id.id());
      }
    }
  }

  /**
   * Returns the peers to which we publish on a topic: its gossipsub mesh or fanout peers, plus
   * other subscribers if those are too few.
   */
  private SortedSet<PeerId> recipients(String topic) {
    var chosen = new TreeSet<>(state.meshOf(topic));
    if (!state.isJoined(topic)) {
      var fanout = state.fanout.computeIfAbsent(topic, _ -> new RouterState.Fanout());
      fanout.publishedAt = state.now;
      chosen = fanout.peers;
    }
    state.refill(topic, chosen);
    return new TreeSet<>(chosen);
  }

  private boolean wants(PeerId peer, ByteString id) {
    var known = state.peers.get(peer);
    return known != null && !known.unwanted.contains(id);
  }
}
