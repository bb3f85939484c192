package network.superblock.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.superblock.cli.service.ServiceClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
