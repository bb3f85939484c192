package network.superblock.blockstore.domain.validation;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.MailboxEvent;

/**
 * A transaction of a block and what its receipt says.
 *
 * @param signed as it was signed (EIP-2718)
 * @param events what the mailbox logged about xTs
 * @param resets the peers towards which it has reset the mailbox's roots
 */
public record BlockTransaction(
    Bytes signed, boolean succeeded, List<MailboxEvent> events, List<ChainId> resets) {

  /** The OP Stack's deposits come first in a block, whatever else it holds. */
  private static final byte DEPOSIT = 0x7e;

  public BlockTransaction {
    events = List.copyOf(events);
    resets = List.copyOf(resets);
  }

  /** Returns a transaction outside the top, for which only its bytes matter. */
  static BlockTransaction withoutReceipt(Bytes signed) {
    return new BlockTransaction(signed, false, List.of(), List.of());
  }

  boolean isDeposit() {
    return isDeposit(signed);
  }

  public static boolean isDeposit(Bytes signed) {
    return signed.get(0) == DEPOSIT;
  }
}
