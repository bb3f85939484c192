package network.superblock.sequencer.preconfirmation;

import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.signature.SigningDomain;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of preconfirmations.
 *
 * @param slasher the slashing contract that preconfirmations name; without it none is made
 * @param domain the signing domain that prefixes each commitment, 32 characters
 */
@ConfigurationProperties("superblock.sequencer.preconfirmation")
public record PreconfirmationProperties(
    @Nullable Address slasher, @DefaultValue("TAIKO_PRECONF_DOMAIN_PLACEHOLDER") String domain) {

  public PreconfirmationProperties {

    var _ = SigningDomain.ofText(domain);
  }
}
