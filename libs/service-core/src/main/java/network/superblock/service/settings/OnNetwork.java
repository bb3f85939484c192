package network.superblock.service.settings;

import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * A Spring condition that matches if a service has a network id or a sender identity configured.
 * Either suffices, so that settings validation can report the other as missing.
 */
public final class OnNetwork implements Condition {

  @Override
  public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
    var environment = context.getEnvironment();
    return environment.containsProperty("superblock.network.id")
        || environment.containsProperty("superblock.identity.sender");
  }
}
