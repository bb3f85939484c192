package network.superblock.service.settings;

import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Names a remote signer with Web3Signer's eth1 API.
 *
 * @param url the signer's base URL
 * @param publicKey the key to sign with: 64 bytes in hex, as the signer lists it
 * @param timeout how long a signature may take
 */
public record SignerProperties(
    @NotNull URI url,
    String publicKey,
    @DefaultValue("2s") @DurationMin(nanos = 1) Duration timeout) {

  public SignerProperties {
    if (publicKey == null || !publicKey.matches("(0x)?(04)?[0-9a-fA-F]{128}")) {
      throw new IllegalArgumentException(
          "a signer's public-key is 64 bytes in hex, as the signer lists it");
    }
    publicKey = publicKey.substring(publicKey.length() - 128);
  }
}
