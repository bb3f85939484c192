package network.superblock.sequencer.preconfirmation;

import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.Signer;
import network.superblock.preconfirmation.signature.CommitmentSignatures;
import network.superblock.preconfirmation.signature.SigningDomain;
import network.superblock.protocol.SlotSchedule;
import network.superblock.sequencer.BlockPreconfirmer;
import network.superblock.service.kafka.TopicWriter;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Enables preconfirmations if the slashing contract's address is configured. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(PreconfirmationProperties.class)
class PreconfirmationConfiguration {

  @Bean
  BlockPreconfirmer blockPreconfirmer(
      PreconfirmationProperties properties,
      ChainId chain,
      SlotSchedule schedule,
      Signer signer,
      TopicWriter writer) {
    var slasher = properties.slasher();
    if (slasher == null) {
      return BlockPreconfirmer.NONE;
    }
    var signatures = new CommitmentSignatures(SigningDomain.ofText(properties.domain()));
    return new PreconfirmationWriter(chain, schedule, signatures, slasher, signer, writer);
  }
}
