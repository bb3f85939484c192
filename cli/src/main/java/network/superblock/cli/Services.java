package network.superblock.cli;

import network.superblock.cli.service.Service;
import picocli.CommandLine.Mixin;

/** The services of a network, all behind its one address. */
final class Services {

  @Mixin private UrlOption network = new UrlOption();

  @Mixin private KeyOption apiKey = new KeyOption();

  Service slot() {
    return new Service("slot-service", network.url(), apiKey.key());
  }

  Service xtQueue() {
    return new Service("xt-queue-service", network.url(), apiKey.key());
  }

  Service blockStore() {
    return new Service("block-store-service", network.url(), apiKey.key());
  }

  Service superblock() {
    return new Service("superblock-service", network.url(), apiKey.key());
  }

  Service p2pGateway() {
    return new Service("p2p-gateway", network.url(), apiKey.key());
  }
}
