package network.superblock.simulator.ethereum;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.transaction.Wei;

/**
 * A transaction as its sender signed it.
 *
 * @param gas the most gas that it may use
 * @param tip what it pays for each unit of that gas, on top of the base fee
 */
public record Transaction(Address sender, long nonce, long gas, Call call, Wei tip) {

  /** The base fee of every simulated block. */
  public static final Wei BASE_FEE = Wei.of(7);

  /** Makes a transaction whose tip covers the delivery of a few small messages. */
  public Transaction(Address sender, long nonce, long gas, Call call) {
    this(sender, nonce, gas, call, BASE_FEE);
  }

  /** The address of a user's account. */
  public static Address account(int number) {
    return Mailbox.address(0x1_0000_0000L + number);
  }

  boolean stalls() {
    return call instanceof Call.Script script && script.ops().contains(new Op.Stall());
  }

  /** Returns the whole limit, unless the transaction needs most of it only to stall. */
  long gasUsed() {
    return stalls() ? gas / 15 : gas;
  }
}
