package network.superblock.cli;

import java.util.List;
import java.util.Optional;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Names the rollup registry on L1. */
final class RegistryOption {

  @Option(names = "--registry", required = true, description = "the registry's address on L1")
  private String address = "";

  @Mixin private L1Option l1 = new L1Option();

  Address address() {
    return L1Option.address(address);
  }

  NodeClient l1() {
    return l1.node();
  }

  /** Reads the latest block, so that a second run sees what the first has sent. */
  List<RegisteredRollup> rollups() {
    return l1().read(address(), RegistryContract.rollups());
  }

  Optional<RegisteredRollup> active(ChainId chain) {
    return rollups().stream().filter(it -> it.active() && it.chain().equals(chain)).findFirst();
  }
}
