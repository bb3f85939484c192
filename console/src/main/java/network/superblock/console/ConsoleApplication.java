package network.superblock.console;

import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.service.security.SecurityAutoConfiguration;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/** Runs the console. It has no API keys: the services behind it check keys and rate limits. */
@SpringBootApplication(exclude = SecurityAutoConfiguration.class)
@ConfigurationPropertiesScan
public class ConsoleApplication {

  public static final String NAME = "console";

  public static void main(String[] args) {
    var _ = ServiceApplication.run(ConsoleApplication.class, NAME, args);
  }
}
