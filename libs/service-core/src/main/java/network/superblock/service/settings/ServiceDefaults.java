package network.superblock.service.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.io.support.ResourcePropertySource;

/** Gives every service the shared settings, with the lowest precedence. */
public final class ServiceDefaults implements EnvironmentPostProcessor {

  private static final String RESOURCE = "network/superblock/service/defaults.properties";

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
