package network.superblock.service.settings;

import static java.util.Objects.requireNonNull;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Sender;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;
import org.springframework.validation.annotation.Validated;

/**
 * The service's name and signing key. The key comes from exactly one of three sources: {@code key},
 * {@code keyFile} or {@code signer}.
 *
 * @param sender its role and name, such as {@code slot-service/a} or {@code sequencer/77777}
 * @param key the private key in hex, to be set only through the environment
 * @param keyFile a file that holds the private key in hex; reloaded while the service runs
 * @param reload how often the key file is polled
 * @param signer the remote signer that holds the key
 */
@Validated
@ConfigurationProperties("superblock.identity")
public record IdentityProperties(
    @NotBlank String sender,
    @Nullable String key,
    @Nullable Path keyFile,
    @DefaultValue("5s") @DurationMin(nanos = 1) Duration reload,
    @Valid @Nullable SignerProperties signer) {

  public IdentityProperties {
    if (StringUtils.hasText(sender)) {
      var _ = Sender.parse(sender);
    }

    key = key == null || key.isBlank() ? null : key;
    keyFile = keyFile == null || keyFile.toString().isBlank() ? null : keyFile;

    if (Stream.of(key == null, keyFile == null, signer == null).filter(no -> !no).count() != 1) {
      throw new IllegalArgumentException(
          "superblock.identity needs either key or key-file, and not both; or a signer");
    }
  }

  /**
   * Creates the signer of the service's Kafka records.
   *
   * @throws IllegalArgumentException if the configured private key is invalid or unreadable
   */
  Signer identitySigner() {
    if (signer != null) {
      return new RemoteSigner(signer);
    }
    try {
      return key != null
          ? SigningKey.fromHex(key)
          : SigningKeyFile.open(requireNonNull(keyFile), reload);
    } catch (IllegalArgumentException e) {
      throw AccountKey.unusable("superblock.identity.", e);
    }
  }

  @Override
  public String toString() {
    return "IdentityProperties[" + sender + "]";
  }
}
