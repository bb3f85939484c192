package network.superblock.xtqueue;

import network.superblock.service.http.NewEventSignal;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.service.postgres.LeaderElection;
import network.superblock.service.security.AccessRule;
import network.superblock.service.security.AccessRules;
import network.superblock.service.security.ApiRole;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpMethod;

/** Runs the queue of xTs. Every replica admits xTs, and the leader offers them. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties(XtQueueProperties.class)
@Import({LeaderElection.class, NewEventSignal.class})
public class XtQueueApplication {

  public static final String NAME = "xt-queue-service";

  public static void main(String[] args) {
    ServiceApplication.run(XtQueueApplication.class, NAME, args);
  }

  @Bean
  TopicWriter offerTopic(TopicClients topics) {
    return topics.writer("offers");
  }

  @Bean
  AccessRules xtQueueAccessRules() {
    return AccessRules.of(
        AccessRule.submission(HttpMethod.POST, "/api/v1/xts"),
        AccessRule.submission(HttpMethod.POST, "/api/v1/xts/simulate"),
        AccessRule.submission(HttpMethod.POST, "/api/v1/xts/prepare"),
        AccessRule.submission(HttpMethod.POST, "/api/v1/xts/trace"),
        // Cancelling an xT needs a signer's signature but no API key, which the signer may lack.
        AccessRule.open(HttpMethod.POST, "/api/v1/xts/{xtId}/cancellation"),
        AccessRule.needs(ApiRole.OPERATE, HttpMethod.DELETE, "/api/v1/xts/{xtId}"),
        AccessRule.needs(ApiRole.OPERATE, HttpMethod.POST, "/api/v1/admission/{command}"));
  }
}
