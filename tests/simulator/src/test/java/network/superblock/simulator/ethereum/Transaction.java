package network.superblock.simulator.ethereum;

import network.superblock.ethereum.Address;

/**
 * A transaction as its sender signed it.
 *
 * @param gas the most gas that it may use
 */
public record Transaction(Address sender, long nonce, long gas, Call call) {

  /** The address of a user's account. */
  public static Address account(int number) {
    return Mailbox.address(0x1_0000_0000L + number);
  }
}
