package network.superblock.service.kafka;

import java.time.InstantSource;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.settings.NetworkProperties;
import network.superblock.service.settings.OnNetwork;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;

/** Sets up a service's Kafka clients, if a network id or a sender name is configured. */
@AutoConfiguration
@Conditional(OnNetwork.class)
@EnableConfigurationProperties(TopicProperties.class)
@Import({
  ClientSettings.class,
  DeadLetters.class,
  SenderClocks.class,
  RecordDecoder.class,
  Registration.class,
  TopicClients.class
})
public class TopicsAutoConfiguration {

  @Bean
  RefusedWrites kafkaWritesHealthIndicator(InstantSource clock) {
    return new RefusedWrites(clock);
  }

  @Bean
  KafkaBroker kafkaBroker(
      ClientSettings settings, TopicProperties topics, NetworkProperties network) {
    return new KafkaBroker(settings, topics, network.partitions());
  }

  @Bean
  DependencyMonitor kafkaHealthIndicator(KafkaBroker broker) {
    return DependencyMonitor.of(broker);
  }
}
