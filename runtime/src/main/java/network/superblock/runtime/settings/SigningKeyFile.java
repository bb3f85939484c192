package network.superblock.runtime.settings;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import network.superblock.protocol.Address;
import network.superblock.protocol.Bytes;
import network.superblock.protocol.Hash32;
import network.superblock.wire.signature.Signature;
import network.superblock.wire.signature.Signer;
import network.superblock.wire.signature.SigningKey;

/** Signs with the key that a file holds now, so that a rotation needs no restart. */
record SigningKeyFile(ReloadedFile<SigningKey> key) implements Signer, AutoCloseable {

  static SigningKeyFile open(Path file, Duration reload) {
    try {
      return new SigningKeyFile(
          new ReloadedFile<>("signing key", file, reload, hex -> SigningKey.fromHex(hex.strip())));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "the key file cannot be read: " + file + "; superblock keys generate makes one", e);
    }
  }

  @Override
  public SigningKey current() {
    return key.get();
  }

  @Override
  public Address address() {
    return current().address();
  }

  @Override
  public Signature sign(Hash32 digest) {
    return current().sign(digest);
  }

  @Override
  public Signature signHashOf(Bytes content) {
    return current().signHashOf(content);
  }

  @Override
  public void close() {
    key.close();
  }
}
