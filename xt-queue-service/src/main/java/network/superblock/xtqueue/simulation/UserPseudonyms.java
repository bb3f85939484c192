package network.superblock.xtqueue.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.queue.CallerName;

/**
 * Hides users' IP addresses from the sequencers, which other teams may run. A sequencer only needs
 * to tell users apart. See docs/spec/queue.md, "Planning on a sequencer".
 */
final class UserPseudonyms {

  private static final int KEY_BYTES = 32;
  private static final int NAME_BYTES = 16;

  /** Without a secret key, a sequencer could hash all IPv4 addresses and look the user up. */
  private final Bytes key;

  UserPseudonyms() {
    var secret = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(secret);
    this.key = Bytes.of(secret);
  }

  /** Returns the name by which a rollup knows a caller. The name of an API key stays as it is. */
  String nameAt(ChainId chain, CallerName caller) {
    if (!caller.isAnonymous()) {
      return caller.value();
    }
    // Keccak has no length extension, so a key in front of the message makes it a MAC.
    var message = Bytes.of((chain + " " + caller.value()).getBytes(UTF_8));
    return Keccak256.hash(key.concat(message)).bytes().slice(0, NAME_BYTES).toHex();
  }
}
