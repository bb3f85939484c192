package network.superblock.service.settings;

import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if a service configures its network or identity. Validation reports what is missing. */
public final class OnNetwork implements Condition {

  @Override
  public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
    var environment = context.getEnvironment();
    return environment.containsProperty("superblock.network.id")
        || environment.containsProperty("superblock.identity.sender");
  }
}
