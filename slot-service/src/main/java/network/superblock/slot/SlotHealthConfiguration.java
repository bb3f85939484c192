package network.superblock.slot;

import network.superblock.slot.metrics.SlotHealth;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class SlotHealthConfiguration {

  @Bean
  HealthIndicator slotsHealthIndicator(SlotHealth health) {
    return health::slots;
  }

  @Bean
  HealthIndicator rollupsHealthIndicator(SlotHealth health) {
    return health::rollups;
  }

  @Bean
  HealthIndicator pairsHealthIndicator(SlotHealth health) {
    return health::pairs;
  }
}
