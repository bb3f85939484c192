package network.superblock.service.settings;

import java.nio.file.Path;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.Signature;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.envelope.KeyFile;
import network.superblock.messages.file.UnusableFileException;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ConcurrentLruCache;

/** Loads an Ethereum account's signer from a configured key, a key file or a remote signer. */
public final class AccountKey {
  private static final int SIGNATURES_KEPT = 1024;

  private AccountKey() {}

  /**
   * Returns an account's signer from its {@code key}, {@code key-file} or {@code signer} setting.
   * Blank settings count as unset.
   *
   * @param prefix the common prefix of these settings
   * @throws IllegalArgumentException unless exactly one is set, and it can be read
   */
  public static Signer of(
      String prefix, @Nullable String key, @Nullable Path file, @Nullable SignerProperties signer) {
    if (Stream.of(isSet(key), isSet(file), signer != null).filter(set -> set).count() != 1) {
      throw new IllegalArgumentException(
          "set exactly one of %1$skey, %1$skey-file and %1$ssigner".formatted(prefix));
    }
    if (signer != null) {
      var remote = new RemoteSigner(signer);
      return new CachingSigner(
          remote.address(), new ConcurrentLruCache<>(SIGNATURES_KEPT, remote::signHashOf));
    }
    try {
      return file != null && isSet(file)
          ? KeyFile.read(file)
          : SigningKey.fromHex(String.valueOf(key));
    } catch (IllegalArgumentException e) {
      throw unusable(prefix, e);
    }
  }

  /** Adds the setting's name to the error of a key or a key file. */
  static IllegalArgumentException unusable(String prefix, IllegalArgumentException cause) {
    var setting = prefix + (cause instanceof UnusableFileException ? "key-file" : "key");
    return new IllegalArgumentException(setting + ": " + cause.getMessage(), cause);
  }

  private static boolean isSet(@Nullable Object setting) {
    return setting != null && !setting.toString().isBlank();
  }

  /**
   * Caches signatures, because a sequencer signs the same transactions for each vote and for the
   * block. A KMS would return a different signature each time, and may be down when the block is
   * due.
   */
  private record CachingSigner(Address address, ConcurrentLruCache<Bytes, Signature> signatures)
      implements Signer {
    @Override
    public Signature sign(Hash32 digest) {
      return signHashOf(digest.bytes());
    }

    @Override
    public Signature signHashOf(Bytes content) {
      return signatures.get(content);
    }
  }
}
