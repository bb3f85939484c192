package network.superblock.cli.command;

import picocli.CommandLine.Mixin;

/** The options for a network's URL and API key. Creates clients for its services. */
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
