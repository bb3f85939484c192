package network.superblock.bench.decision;

import java.util.HashMap;
import java.util.Map;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.slot.ActiveRollupSource;
import network.superblock.service.kafka.TopicsAutoConfiguration;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.slot.SlotServiceApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Runs the real slot service with a registry that needs no L1. */
@Configuration(proxyBeanMethods = false)
@Import({SlotServiceApplication.class, TopicsAutoConfiguration.class})
class BenchedSlotService {

  static ConfigurableApplicationContext start(String kafka, SlotSchedule schedule) {
    var service =
        ServiceApplication.start(
            BenchedSlotService.class, SlotServiceApplication.NAME, settings(kafka, schedule));
    // The service creates the topics.
    service.getBean(DependencyMonitor.class).opened().toCompletableFuture().join();
    return service;
  }

  private static Map<String, ?> settings(String kafka, SlotSchedule schedule) {
    var settings = new HashMap<String, Object>();
    settings.put("server.port", 0);
    settings.put("superblock.security.profile", "devnet");
    settings.put("spring.kafka.bootstrap-servers", kafka);

    settings.put("superblock.network.id", Participants.NETWORK.value());
    settings.put("superblock.network.genesis", schedule.genesis().toString());
    settings.put("superblock.network.genesis-hash", "0x" + "ab".repeat(32));
    settings.put("superblock.network.slot-duration", schedule.duration().toString());
    settings.put("superblock.network.seal-cutover", schedule.sealCutover().toString());
    settings.put("superblock.network.scp-timer", schedule.scpTimer().toString());
    settings.put("superblock.identity.sender", Participants.PUBLISHER.id());
    settings.put("superblock.identity.key", Participants.keyOf(Participants.PUBLISHER).exportHex());
    return settings;
  }

  @Bean
  KeyRing keyRing() {
    return Participants.keyRing();
  }

  @Bean
  ActiveRollupSource rollups() {
    return Participants.rollups();
  }
}
