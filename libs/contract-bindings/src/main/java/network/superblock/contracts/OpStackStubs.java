package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.DEV_L1_BLOCK;
import static network.superblock.contracts.ContractArtifact.DEV_PORTAL;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/** The two contracts that give a test rollup on the OP Stack real deposits and real L1 fees. */
public final class OpStackStubs {

  private OpStackStubs() {}

  public static Bytes portalCreation() {
    return DEV_PORTAL.creation();
  }

  public static Bytes l1BlockCreation() {
    return DEV_L1_BLOCK.creation();
  }

  /** Encodes a call of the portal. Its ether arrives at {@code to} on the rollup. */
  public static Bytes deposit(Address to, long gasLimit, Bytes input) {
    return DEV_PORTAL.call("deposit", to, gasLimit, input);
  }
}
