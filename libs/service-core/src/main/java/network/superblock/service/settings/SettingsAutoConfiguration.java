package network.superblock.service.settings;

import network.superblock.ethereum.signature.Signer;
import network.superblock.messages.Sender;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.SlotSchedule;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;

/** Provides the network's slot schedule, and the service's name and signing key, as beans. */
@AutoConfiguration
@Conditional(OnNetwork.class)
@EnableConfigurationProperties({NetworkProperties.class, IdentityProperties.class})
@Import(EnvelopeSigner.class)
public class SettingsAutoConfiguration {

  @Bean
  SlotSchedule slotSchedule(NetworkProperties network) {
    return network.schedule();
  }

  @Bean
  NetworkId networkId(NetworkProperties network) {
    return new NetworkId(network.id());
  }

  @Bean
  Sender sender(IdentityProperties identity) {
    return Sender.parse(identity.sender());
  }

  @Bean
  Signer signer(IdentityProperties identity) {
    return identity.identitySigner();
  }
}
