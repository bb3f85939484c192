package network.superblock.superblock;

import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.runtime.http.NewEventSignal;
import network.superblock.runtime.kafka.TopicClients;
import network.superblock.runtime.kafka.TopicWriter;
import network.superblock.runtime.lifecycle.ServiceApplication;
import network.superblock.runtime.settings.NetworkProperties;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Keeps superblocks and publishes them to L1. One process of it works at a time. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties(PublishingProperties.class)
@Import(NewEventSignal.class)
public class SuperblockServiceApplication {

  public static final String NAME = "superblock-service";

  public static void main(String[] args) {
    ServiceApplication.run(SuperblockServiceApplication.class, NAME, args);
  }

  @Bean
  TopicWriter superblockTopic(TopicClients topics) {
    return topics.writer("superblocks");
  }

  @Bean
  SettledState genesis(NetworkProperties network) {
    return network.genesisState();
  }
}
