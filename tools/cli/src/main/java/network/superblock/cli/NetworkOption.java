package network.superblock.cli;

import network.superblock.cli.service.ServiceClient;
import picocli.CommandLine.Mixin;

/** Reaches the services behind a network's address. */
final class NetworkOption {

  @Mixin private UrlOption network = new UrlOption();
  @Mixin private ApiKeyOption key = new ApiKeyOption();

  ServiceClient service(String name) {
    return new ServiceClient(name, network.url(), key.read());
  }

  ServiceClient queue() {
    return service("xt-queue-service");
  }
}
