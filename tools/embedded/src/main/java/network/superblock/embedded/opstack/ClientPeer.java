package network.superblock.embedded.opstack;

import static java.util.stream.Collectors.toMap;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.superblock.embedded.Port;
import network.superblock.ethereum.signature.SigningKey;
import org.web3j.crypto.Credentials;
import org.web3j.utils.Numeric;

/**
 * Describes an execution client that exchanges blocks and transactions with others on loopback.
 *
 * @param others the enode URLs of the clients that it dials
 */
record ClientPeer(SigningKey key, Port port, List<String> others) {
  private static final int PUBLIC_KEY_DIGITS = 128;

  /** Describes named clients that all dial each other, so that one reconnects as it restarts. */
  static Map<String, ClientPeer> mesh(OpConfig config, List<String> names) {
    var ports = names.stream().collect(toMap(name -> name, _ -> Port.findFree()));
    var peers = new HashMap<String, ClientPeer>();
    ports.forEach((name, port) -> {
      var others =
          ports.entrySet().stream()
              .filter(other -> !other.getKey().equals(name))
              .map(other -> enode(config.key(other.getKey()), other.getValue()));
      peers.put(name, new ClientPeer(config.key(name), port, others.toList()));
    });
    return peers;
  }

  private static String enode(SigningKey key, Port port) {
    var publicKey = Credentials.create(key.exportHex()).getEcKeyPair().getPublicKey();
    return "enode://%s@%s"
        .formatted(
            Numeric.toHexStringNoPrefixZeroPadded(publicKey, PUBLIC_KEY_DIGITS), port.address());
  }
}
