package network.superblock.devnet.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;

/** A public test key, derived from its name. Never use it outside a devnet. */
public record DevKey(String name, String privateKey) {

  // Each signature needs the address, which is derived from the key.
  private static final Map<String, SigningKey> KEYS = new ConcurrentHashMap<>();

  public static DevKey named(String name) {
    var secret = Keccak256.hash(("superblock devnet " + name).getBytes(UTF_8));
    return new DevKey(name, "0x" + HexFormat.of().formatHex(secret));
  }

  public Address address() {
    return signingKey().address();
  }

  public SigningKey signingKey() {
    return KEYS.computeIfAbsent(privateKey, SigningKey::fromHex);
  }
}
