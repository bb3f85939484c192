package network.superblock.simulator.ethereum;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.mailbox.MailboxRoots;
import org.pcollections.TreePMap;

/**
 * A rollup's state after a block.
 *
 * @param accounts those that were ever used
 * @param mailbox its roots towards every other rollup that it exchanged messages with
 * @param minted how many tokens were minted here more than were burned
 * @param root commits to all of it
 */
public record State(
    TreePMap<Address, Account> accounts, MailboxRoots mailbox, long minted, Hash32 root) {

  static final State GENESIS = new State(TreePMap.empty(), MailboxRoots.EMPTY, 0, Hash32.ZERO);

  private static final Account UNUSED = new Account(0, 1_000);

  /**
   * A user's account.
   *
   * @param nonce how many of its transactions stand in the chain
   */
  public record Account(long nonce, long tokens) {}

  public Account account(Address address) {
    return accounts.getOrDefault(address, UNUSED);
  }

  State with(Address address, Account account) {
    return new State(accounts.plus(address, account), mailbox, minted, root);
  }
}
