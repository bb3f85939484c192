package network.superblock.cli.command;

import picocli.CommandLine.Mixin;

/** Reaches the services behind a network's address. */
public final class NetworkOption {

  @Mixin private UrlOption network = new UrlOption();
  @Mixin private ApiKeyOption key = new ApiKeyOption();

  public ServiceClient service(String name) {
    return new ServiceClient(name, network.url(), key.read());
  }

  public ServiceClient queue() {
    return service("xt-queue-service");
  }
}
