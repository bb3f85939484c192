package network.superblock.cli.rollup;

import network.superblock.cli.command.L1Option;
import network.superblock.cli.network.Registry;
import network.superblock.ethereum.Address;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that locate the rollup registry on L1. */
final class RegistryOption {

  @Option(names = "--registry", required = true, description = "the registry's address on L1")
  private Address address = Address.ZERO;

  @Mixin private L1Option l1 = new L1Option();

  Registry registry() {
    return new Registry(l1.node(), address);
  }
}
