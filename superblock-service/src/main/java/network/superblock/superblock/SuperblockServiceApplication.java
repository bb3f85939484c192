package network.superblock.superblock;

import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.service.http.NewEventSignal;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.service.postgres.LeaderElection;
import network.superblock.service.settings.NetworkProperties;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Keeps superblocks and publishes them to L1. One replica leads at a time. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties(PublishingProperties.class)
@Import({LeaderElection.class, NewEventSignal.class})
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
