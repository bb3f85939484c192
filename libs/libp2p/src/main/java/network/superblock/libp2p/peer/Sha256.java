package network.superblock.libp2p.peer;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

public final class Sha256 {

  private Sha256() {}

  public static byte[] of(byte[]... parts) {
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      for (var part : parts) {
        digest.update(part);
      }
      return digest.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
