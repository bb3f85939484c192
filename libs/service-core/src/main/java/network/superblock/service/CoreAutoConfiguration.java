package network.superblock.service;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.config.MeterFilter;
import java.time.InstantSource;
import network.superblock.service.clock.WallClock;
import network.superblock.service.inbox.Inboxes;
import network.superblock.service.settings.AmbiguousNumbers;
import network.superblock.service.settings.UnknownSettings;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Gives every service a clock, common metrics, inboxes and checks of its settings. */
@AutoConfiguration
@Import({Inboxes.class, UnknownSettings.class, AmbiguousNumbers.class})
public class CoreAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean
  InstantSource clock() {
    return new WallClock();
  }

  /** Shows the service's clock, so that {@code superblock doctor} can find one that is wrong. */
  @Bean
  MeterBinder clockGauge(InstantSource clock) {
    return meters ->
        Gauge.builder("superblock.clock", () -> clock.millis() / 1000.0)
            .baseUnit("seconds")
            .register(meters);
  }

  @Bean
  MeterFilter commonTags(
      @Value("${spring.application.name:service}") String service,
      @Value("${superblock.identity.sender:none}") String sender) {
    return MeterFilter.commonTags(Tags.of("service", service, "replica", sender));
  }
}
