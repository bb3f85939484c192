package network.superblock.relayer;

import static java.util.Objects.requireNonNullElse;

import network.superblock.client.SuperblockClient;
import network.superblock.relayer.domain.terms.Terms;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.service.security.AccessRule;
import network.superblock.service.security.AccessRules;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpMethod;

/** Runs the relayer, an optional, untrusted service that submits xTs on behalf of users. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties({RelayerProperties.class, SponsorProperties.class})
public class RelayerApplication {

  public static final String NAME = "relayer-service";

  /** The maximum response size in bytes, so the untrusted network cannot exhaust the heap. */
  private static final int MAX_RESPONSE_BYTES = 4 << 20;

  public static void main(String[] args) {
    ServiceApplication.run(RelayerApplication.class, NAME, args);
  }

  @Bean
  AccessRules relayerAccessRules() {
    return AccessRules.of(
        // Let wallets' JSON-RPC through without an API key. Its handler checks the key only for
        // calls that cross rollups.
        AccessRule.open(HttpMethod.POST, "/wallet/*"),
        AccessRule.submission(HttpMethod.POST, "/api/v1/orders"),
        AccessRule.submission(HttpMethod.POST, "/api/v1/orders/quote"));
  }

  @Bean
  Terms terms(RelayerProperties settings, SponsorProperties sponsor) {
    return settings.terms(sponsor);
  }

  @Bean
  SuperblockClient queue(RelayerProperties settings) {
    var url = requireNonNullElse(settings.queue(), settings.network());
    var client = new SuperblockClient(url).withMaxResponseBytes(MAX_RESPONSE_BYTES);
    var key = settings.apiKey();
    return key == null || key.isBlank() ? client : client.withApiKey(key.strip());
  }
}
