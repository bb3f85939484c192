package network.superblock.gateway;

import network.superblock.service.lifecycle.ServiceApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/** Runs the gateway. */
@SpringBootApplication
@ConfigurationPropertiesScan
public class GatewayApplication {

  public static final String NAME = "p2p-gateway";

  public static void main(String[] args) {
    var _ = ServiceApplication.run(GatewayApplication.class, NAME, args);
  }
}
