package network.superblock.testkit;

import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The machine's clock with a configured offset. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(WrongClock.AHEAD)
public class WrongClock {

  public static final String AHEAD = "test.clock-ahead";

  @Bean
  InstantSource clock(@Value("${" + AHEAD + "}") Duration ahead) {
    return Clock.offset(Clock.systemUTC(), ahead);
  }
}
