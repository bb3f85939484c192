package network.superblock.testkit;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.context.SpringBootContextLoader;

/**
 * Starts the service of a {@code @SpringBootTest} in a {@link TestNetwork}. Name a subclass in
 * {@code @ContextConfiguration(loader = ...)}. {@code @DynamicPropertySource} would come too late,
 * because services derive their database settings before the context exists.
 */
public abstract class TestNetworkLoader extends SpringBootContextLoader {

  /** Returns the settings and beans of the service under test. */
  protected abstract ServiceBuilder service();

  @Override
  protected final SpringApplication getSpringApplication() {
    return service().application();
  }
}
