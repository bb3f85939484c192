package network.superblock.cli.command;

import picocli.CommandLine.Mixin;

/** Reaches the services behind a network's address. */
public final class NetworkOption {

  @Mixin private UrlOption network = new UrlOption();
  @Mixin private ApiKeyOption key = new ApiKeyOption();

  public NamedService service(String name) {
    return new NamedService(name, network.url(), key.read(), "--url");
  }

  public NamedService queue() {
    return service("xt-queue-service");
  }
}
