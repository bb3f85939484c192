package network.superblock.libp2p.swarm;

import java.security.SecureRandom;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import network.superblock.libp2p.peer.Identity;

/** The state that all connections of one host share. */
record SwarmContext(
    Identity identity,
    Map<String, StreamHandler> protocols,
    Semaphore windows,
    SecureRandom random) {

  private static final int EXTRA_WINDOW_BYTES = 64 << 20;

  SwarmContext(Identity identity) {
    this(
        identity, new ConcurrentHashMap<>(), new Semaphore(EXTRA_WINDOW_BYTES), new SecureRandom());
  }
}
