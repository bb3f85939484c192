package network.superblock.service.settings;

import java.nio.file.Path;
import java.time.Duration;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.Signature;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.signature.SigningKey;

/** Signs with the key that a file holds now, so that a rotation needs no restart. */
record SigningKeyFile(ReloadedFile<SigningKey> key) implements Signer, AutoCloseable {

  static SigningKeyFile open(Path file, Duration reload) {
    return new SigningKeyFile(new ReloadedFile<>("signing key", file, reload, SigningKey::fromHex));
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
