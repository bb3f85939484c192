package network.superblock.blockstore;

import network.superblock.service.http.NewEventSignal;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.service.postgres.LeaderElection;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Runs the block store. */
@SpringBootApplication(proxyBeanMethods = false)
@Import({LeaderElection.class, NewEventSignal.class})
@ConfigurationPropertiesScan
public class BlockStoreApplication {

  public static final String NAME = "block-store-service";

  public static void main(String[] args) {
    var _ = ServiceApplication.run(BlockStoreApplication.class, NAME, args);
  }

  @Bean
  TopicWriter verdictTopic(TopicClients topics) {
    return topics.writer("verdicts");
  }
}
