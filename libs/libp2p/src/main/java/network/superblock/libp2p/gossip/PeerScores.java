package network.superblock.libp2p.gossip;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.wire.LruMap;

/**
 * Implements gossipsub 1.1's "Peer Scoring", without time in mesh (P1), mesh delivery rate (P3) or
 * IP colocation (P6). A bad score outlives the connection, so reconnecting gains nothing.
 */
final class PeerScores {

  private static final int MAX_RETAINED = 10_000;
  private static final Duration RETAIN = Duration.ofHours(1);
  private static final Duration DECAY_INTERVAL = Duration.ofSeconds(10);
  private static final double DECAY_TO_ZERO = 0.1;
  private static final double FIRST_DELIVERY_WEIGHT = 0.5;
  private static final double FIRST_DELIVERY_DECAY = 0.999;
  private static final double FIRST_DELIVERY_CAP = 20;
  private static final double INVALID_DELIVERY_WEIGHT = -2;
  private static final double INVALID_DELIVERY_DECAY = 0.99;
  private static final double BEHAVIOUR_DECAY = 0.99;
  private static final double GOSSIP_THRESHOLD = -1;
  private static final double PUBLISH_THRESHOLD = -2;
  private static final double GRAYLIST_THRESHOLD = -5;

  private final double behaviourWeight;
  private final Map<PeerId, Stats> connected = new HashMap<>();
  private final Map<PeerId, Retained> retained = new LruMap<>(MAX_RETAINED);
  private long decayedAt;

  PeerScores(double behaviourWeight, long now) {
    this.behaviourWeight = behaviourWeight;
    this.decayedAt = now;
  }

  private record Retained(Stats stats, long until) {}

  private static final class TopicStats {
    double firstDeliveries;
    double invalidDeliveries;
  }

  private static final class Stats {
    final Map<String, TopicStats> topics = new HashMap<>();
    double application;
    double behaviour;
  }

  void connect(PeerId peer) {
    var known = retained.remove(peer);
    connected.putIfAbsent(peer, known == null ? new Stats() : known.stats());
  }

  void disconnect(PeerId peer, long now) {
    var stats = connected.remove(peer);
    if (stats == null || score(stats) > 0) {
      return;
    }

    retained.put(peer, new Retained(stats, now + RETAIN.toNanos()));
  }

  double of(PeerId peer) {
    var stats = connected.get(peer);
    return stats == null ? 0 : score(stats);
  }

  boolean mayGossipWith(PeerId peer) {
    return of(peer) >= GOSSIP_THRESHOLD;
  }

  boolean mayPublishTo(PeerId peer) {
    return of(peer) >= PUBLISH_THRESHOLD;
  }

  boolean isGraylisted(PeerId peer) {
    return of(peer) < GRAYLIST_THRESHOLD;
  }

  void delivered(PeerId peer, String topic) {
    var stats = connected.get(peer);
    if (stats == null) {
      return;
    }
    var ofTopic = stats.topics.computeIfAbsent(topic, _ -> new TopicStats());
    ofTopic.firstDeliveries = Math.min(ofTopic.firstDeliveries + 1, FIRST_DELIVERY_CAP);
  }

  void deliveredInvalid(PeerId peer, String topic) {
    var stats = connected.get(peer);
    if (stats == null) {
      return;
    }
    stats.topics.computeIfAbsent(topic, _ -> new TopicStats()).invalidDeliveries++;
  }

  void misbehaved(PeerId peer, int times) {
    var stats = connected.get(peer);
    if (stats != null) {
      stats.behaviour += times;
    }
  }

  void application(PeerId peer, double score) {
    var stats = connected.get(peer);
    if (stats != null) {
      stats.application = score;
    }
  }

  /** Decays the counters of all gossipsub peer scores, once per elapsed decay interval. */
  void decay(long now) {
    var interval = DECAY_INTERVAL.toNanos();
    while (now - decayedAt >= interval) {
      decayedAt += interval;
      connected.values().forEach(this::decay);
      retained.values().forEach(peer -> decay(peer.stats()));
    }
    retained.values().removeIf(peer -> now - peer.until() >= 0);
  }

  private void decay(Stats stats) {
    for (var topic : stats.topics.values()) {
      topic.firstDeliveries = fade(topic.firstDeliveries, FIRST_DELIVERY_DECAY);
      topic.invalidDeliveries = fade(topic.invalidDeliveries, INVALID_DELIVERY_DECAY);
    }

    stats.behaviour = fade(stats.behaviour, BEHAVIOUR_DECAY);
  }

  private double fade(double counter, double factor) {
    var faded = counter * factor;
    return faded < DECAY_TO_ZERO ? 0 : faded;
  }

  private double score(Stats stats) {
    var score = stats.application + behaviourWeight * stats.behaviour * stats.behaviour;
    for (var topic : stats.topics.values()) {
      score += FIRST_DELIVERY_WEIGHT * topic.firstDeliveries;
      score += INVALID_DELIVERY_WEIGHT * topic.invalidDeliveries * topic.invalidDeliveries;
    }
    return score;
  }
}
