package network.superblock.contracts;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/**
 * The addresses of the mailbox and the demo contracts, as deployed by the network's owner. They are
 * the same on every rollup.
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
   * Computes the addresses at which the mailbox and the demo contracts will be deployed.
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
   * Returns the network owner's transactions (nonces 0 to 4) that deploy a rollup's mailbox and
   * demo contracts, with the owner as mailbox admin. Requires the {@link Create2Deployer}.
   *
   * @param supply the owner's initial balance of the demo token, not yet linked to other rollups
   */
  public List<Step> steps(Address coordinator, BigInteger supply) {
    var tokenCreation = TokenContract.creation("Gold", "GOLD", mailbox, owner, supply);
    return List.of(
        new Step(Optional.of(Create2Deployer.ADDRESS), MailboxContract.deployment(owner)),
        new Step(Optional.empty(), PingPongContract.creation(mailbox)),
        new Step(Optional.empty(), tokenCreation),
        new Step(Optional.empty(), RelayContract.creation(mailbox)),
        new Step(Optional.of(mailbox), MailboxContract.activate(coordinator, Bytes.EMPTY)));
  }
}
