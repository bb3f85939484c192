package network.superblock.cli.network;

import java.util.List;
import java.util.Optional;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;

/** Reads the rollup registry at L1's latest block, so commands see unfinalized changes too. */
public record Registry(NodeClient l1, Address address) {

  /** A transaction that only the registry's owner may send. */
  public record Call(String what, Bytes input) {}

  public Address owner() {
    return l1.read(address, RegistryContract.owner());
  }

  public List<RegisteredRollup> rollups() {
    return l1.read(address, RegistryContract.rollups());
  }

  public Optional<RegisteredRollup> active(ChainId chain) {
    return rollups().stream().filter(it -> it.active() && it.chain().equals(chain)).findFirst();
  }
}
