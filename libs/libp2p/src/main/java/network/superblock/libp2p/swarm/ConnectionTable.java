package network.superblock.libp2p.swarm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.swarm.Connection.Direction;

/** Tracks libp2p connections, enforces their limits, and notifies listeners in order. */
final class ConnectionTable {

  private static final int MAX_HANDSHAKES = 40;

  private final SwarmConfig limits;
  private final Bans bans;
  private final Map<PeerId, List<Connection>> byPeer = new TreeMap<>();
  private final List<SwarmListener> listeners = new CopyOnWriteArrayList<>();
  private final List<Direction> handshakes = new ArrayList<>();

  ConnectionTable(SwarmConfig limits, Bans bans) {
    this.limits = limits;
    this.bans = bans;
  }

  void watch(SwarmListener listener) {
    listeners.add(listener);
  }

  /** Takes a handshake permit. If this returns true, the caller must call endHandshake. */
  synchronized boolean startHandshake(Direction direction) {
    if (direction == Direction.INBOUND && isFull(direction)) {
      return false;
    }
    if (Collections.frequency(handshakes, direction) >= MAX_HANDSHAKES) {
      return false;
    }
    return handshakes.add(direction);
  }

  synchronized void endHandshake(Direction direction) {
    handshakes.remove(direction);
  }

  /** Registers a new peer connection, or returns the reason for rejecting it. */
  synchronized Optional<String> add(Connection connection) {
    var ofPeer = byPeer.getOrDefault(connection.peer(), List.of());
    if (bans.isBanned(connection.peer())) {
      return Optional.of("banned");
    }
    if (ofPeer.size() >= limits.perPeer()) {
      return Optional.of("too many connections to the peer");
    }
    if (isFull(connection.direction())) {
      return Optional.of("too many connections");
    }

    byPeer.computeIfAbsent(connection.peer(), _ -> new ArrayList<>()).add(connection);
    listeners.forEach(listener -> listener.opened(connection, ofPeer.isEmpty()));
    return Optional.empty();
  }

  synchronized void remove(Connection connection) {
    var ofPeer = byPeer.get(connection.peer());
    if (ofPeer == null || !ofPeer.remove(connection)) {
      return;
    }

    var last = ofPeer.isEmpty();
    if (last) {
      byPeer.remove(connection.peer());
    }
    listeners.forEach(listener -> listener.closed(connection, last));
  }

  synchronized List<Connection> of(PeerId peer) {
    return List.copyOf(byPeer.getOrDefault(peer, List.of()));
  }

  synchronized List<Connection> all() {
    return byPeer.values().stream().flatMap(List::stream).toList();
  }

  private boolean isFull(Direction direction) {
    var open = all().stream().filter(connection -> connection.direction() == direction).count();
    return open >= limits.perDirection();
  }
}
