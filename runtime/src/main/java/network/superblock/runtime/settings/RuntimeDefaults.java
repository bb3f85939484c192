package network.superblock.runtime.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.io.support.ResourcePropertySource;

/** Gives every service the shared settings, with the lowest precedence. */
public final class RuntimeDefaults implements EnvironmentPostProcessor {

  private static final String RESOURCE = "network/superblock/runtime/defaults.properties";

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    try {
      environment.getPropertySources().addLast(new ResourcePropertySource("runtime", RESOURCE));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
