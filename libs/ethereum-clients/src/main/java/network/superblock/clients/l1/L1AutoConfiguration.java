package network.superblock.clients.l1;

import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.DependencyMonitor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.web3j.protocol.Web3j;

@AutoConfiguration
@ConditionalOnProperty("superblock.l1.url")
@EnableConfigurationProperties(L1Properties.class)
@Import({L1Endpoints.class, L1Client.class, RegistryReader.class})
public class L1AutoConfiguration {

  @Bean(destroyMethod = "shutdown")
  Web3j web3j(L1Endpoints endpoints) {
    return Web3j.build(endpoints.service());
  }

  @Bean
  DependencyMonitor l1HealthIndicator(
      L1Endpoints endpoints, RegistryReader registry, L1Properties properties) {
    return new DependencyMonitor(endpoints.before(registry), BackOff.DEFAULT, properties.poll());
  }
}
