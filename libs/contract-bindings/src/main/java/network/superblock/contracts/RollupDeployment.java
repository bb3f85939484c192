package network.superblock.contracts;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/**
 * The mailbox and the demo contracts of a rollup that the network's owner sets up itself. Each has
 * the same address on every rollup.
 */
public record RollupDeployment(
    Address owner, Address mailbox, Address pingPong, Address token, Address relay) {

  /**
   * A deployment transaction that the network's owner sends.
   *
   * @param to empty if it creates a contract
   */
  public record Step(Optional<Address> to, Bytes data) {}

  /**
   * Computes the contracts' addresses.
   *
   * @param owner the network's owner, who has sent no transaction on the rollup yet
   */
  public static RollupDeployment by(Address owner) {
    return new RollupDeployment(
        owner,
        MailboxContract.address(owner),
        Abi.createAddress(owner, 1),
        Abi.createAddress(owner, 2),
        Abi.createAddress(owner, 3));
  }

  /**
   * Returns the owner's transactions, for its nonces 0 to 4. They make the owner the mailbox's
   * admin. The rollup must have the {@link Create2Deployer}.
   *
   * @param supply the owner gets this much of the demo token, which has no peers yet
   */
  public List<Step> steps(Address coordinator, BigInteger supply) {
    var tokenCreation = TokenContract.creation("Superblock Demo", "SBD", mailbox, owner, supply);
    return List.of(
        new Step(Optional.of(Create2Deployer.ADDRESS), MailboxContract.deployment(owner)),
        new Step(Optional.empty(), PingPongContract.creation(mailbox)),
        new Step(Optional.empty(), tokenCreation),
        new Step(Optional.empty(), RelayContract.creation(mailbox)),
        new Step(Optional.of(mailbox), MailboxContract.activate(coordinator, Bytes.EMPTY)));
  }
}
