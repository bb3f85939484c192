package network.superblock.contracts;

import java.math.BigInteger;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/**
 * The contracts of one rollup. A fresh deployer key creates them in the same order on every rollup,
 * so each has the same address everywhere.
 */
public record RollupDeployment(
    Address mailbox, Address pingPong, Address bridge, Address token, Address relay) {

  /**
   * Computes the contracts' addresses.
   *
   * @param deployer an account that has sent no transaction on the rollup yet
   */
  public static RollupDeployment by(Address deployer) {
    var bridge = Abi.created(deployer, 2);
    // A contract's own nonce starts at 1.
    return new RollupDeployment(
        Abi.created(deployer, 0),
        Abi.created(deployer, 1),
        bridge,
        Abi.created(bridge, 1),
        Abi.created(deployer, 3));
  }

  /**
   * The data of the creation transactions, for the deployer's nonces 0, 1, 2, 3.
   *
   * @param holders each starts with {@code amount} of the demo token
   */
  public List<Bytes> creations(Address coordinator, List<Address> holders, BigInteger amount) {
    return List.of(
        MailboxContract.creation(coordinator),
        PingPongContract.creation(mailbox),
        BridgeContract.creation(mailbox, holders, amount),
        RelayContract.creation(mailbox));
  }
}
