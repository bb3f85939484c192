package network.superblock.clients.l1;

import network.superblock.clients.jsonrpc.CallGuardFactory;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.DependencyMonitor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

@AutoConfiguration
@ConditionalOnProperty("superblock.l1.url")
@EnableConfigurationProperties(L1Properties.class)
@Import({L1Endpoints.class, RegistryReader.class})
public class L1AutoConfiguration {

  @Bean
  L1Client l1Client(L1Endpoints endpoints, CallGuardFactory guards) {
    return new L1Client(endpoints.client(guards.create("l1")));
  }

  @Bean
  DependencyMonitor l1HealthIndicator(
      L1Endpoints endpoints, RegistryReader registry, L1Properties properties) {
    return new DependencyMonitor(endpoints.before(registry), BackOff.DEFAULT, properties.poll());
  }
}
