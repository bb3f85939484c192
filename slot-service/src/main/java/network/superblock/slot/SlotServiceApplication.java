package network.superblock.slot;

import network.superblock.service.lifecycle.ServiceApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;

/** Runs a replica of the publisher. One replica leads, and the others stand by. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties(SlotProperties.class)
public class SlotServiceApplication {

  public static final String NAME = "slot-service";

  public static void main(String[] args) {
    ServiceApplication.run(SlotServiceApplication.class, NAME, args);
  }
}
