package network.superblock.contracts;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.NetworkId;

/** The addresses of the registry and the settlement contract on L1. */
public record L1Deployment(Address registry, Address settlement) {

  /**
   * Predicts the L1 addresses of the registry and the settlement contract.
   *
   * @param deployer an account that has sent no transaction on L1 yet
   */
  public static L1Deployment by(Address deployer) {
    return new L1Deployment(Abi.createAddress(deployer, 0), Abi.createAddress(deployer, 1));
  }

  /** Returns the address of the contract that a deployer creates with this nonce. */
  public static Address createdBy(Address deployer, long nonce) {
    return Abi.createAddress(deployer, nonce);
  }

  /**
   * Returns the init code of the registry and the settlement contract, to send with nonces 0 and 1.
   *
   * @param owner the deployer, who will own both contracts and so may roll back superblocks
   */
  public List<Bytes> creations(
      Address owner, Address publisher, Hash32 genesisHash, NetworkId network) {
    return List.of(
        RegistryContract.creation(owner),
        SettlementContract.creation(publisher, owner, genesisHash, registry, network));
  }
}
