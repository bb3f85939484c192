package network.superblock.cli;

import java.net.URI;
import network.superblock.cli.service.Service;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The services of a network, all behind its one address. */
final class Services {

  @Option(
      names = "--url",
      paramLabel = "<url>",
      defaultValue = "${env:SUPERBLOCK_URL:-http://127.0.0.1:8080}",
      description = "the network's address; or set SUPERBLOCK_URL (${DEFAULT-VALUE})")
  private URI url = URI.create("");

  @Mixin private KeyOption apiKey = new KeyOption();

  Service slot() {
    return new Service("slot-service", url, apiKey.key());
  }

  Service xtQueue() {
    return new Service("xt-queue-service", url, apiKey.key());
  }

  Service blockStore() {
    return new Service("block-store-service", url, apiKey.key());
  }

  Service superblock() {
    return new Service("superblock-service", url, apiKey.key());
  }

  Service p2pGateway() {
    return new Service("p2p-gateway", url, apiKey.key());
  }
}
