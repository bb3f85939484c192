package network.superblock.relayer;

import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.service.security.AccessRule;
import network.superblock.service.security.AccessRules;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpMethod;

/** Relays orders. The network does not need it, and does not trust it. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties(RelayerProperties.class)
public class RelayerApplication {

  public static final String NAME = "relayer-service";

  public static void main(String[] args) {
    ServiceApplication.run(RelayerApplication.class, NAME, args);
  }

  @Bean
  AccessRules relayerAccessRules() {
    return AccessRules.of(AccessRule.submission(HttpMethod.POST, "/api/v1/orders"));
  }
}
