package network.superblock.gateway.http;

import network.superblock.service.security.AccessRule;
import network.superblock.service.security.AccessRules;
import network.superblock.service.security.ApiRole;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpMethod;

/** Requires an API key for publishing preconfirmations through the gateway's REST API. */
@Configuration(proxyBeanMethods = false)
class GatewayAccess {

  @Bean
  AccessRules gatewayAccessRules() {
    return AccessRules.of(
        AccessRule.needs(
            ApiRole.PUBLISH, HttpMethod.POST, "/api/v1/chains/{chainId}/preconfirmations"));
  }
}
