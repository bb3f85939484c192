package network.superblock.slot;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.List;
import network.superblock.protocol.slot.Publisher;
import network.superblock.protocol.slot.Rollups;
import network.superblock.runtime.kafka.TopicClients;
import network.superblock.runtime.lifecycle.ServiceStop;
import network.superblock.runtime.settings.NetworkProperties;
import network.superblock.slot.board.SlotBoard;
import network.superblock.slot.metrics.RollupMetrics;
import network.superblock.slot.metrics.SlotHealth;
import network.superblock.slot.metrics.SlotMetrics;
import network.superblock.wire.Sender;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Puts the replica together. */
@Configuration(proxyBeanMethods = false)
class SlotServiceConfiguration {

  @Bean
  HealthIndicator slotsHealthIndicator(SlotHealth health) {
    return health::slots;
  }

  @Bean
  HealthIndicator rollupsHealthIndicator(SlotHealth health) {
    return health::rollups;
  }

  @Bean
  SlotReplica slotReplica(
      NetworkProperties network,
      SlotProperties slot,
      Sender sender,
      Rollups rollups,
      TopicClients clients,
      InstantSource clock,
      ServiceStop serviceStop,
      SlotBoard board,
      SlotHealth health,
      MeterRegistry meters) {
    var schedule = network.schedule();
    var observers =
        List.<SlotObserver>of(
            board, new SlotMetrics(meters, schedule), new RollupMetrics(meters, clock), health);
    return new SlotReplica(
        clients,
        () ->
            new Publisher(
                slot.rules(schedule),
                slot.leadership(sender.name()),
                network.genesisLedger(),
                rollups),
        slot.appendTimeout(),
        clock,
        serviceStop,
        observers);
  }
}
