package network.superblock.blockstore.domain.validation;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.MailboxEvent;

/**
 * A block's transaction with the data from its receipt.
 *
 * @param signed the signed transaction's encoding (EIP-2718)
 * @param events the mailbox's xT events
 * @param resets the peer rollups whose mailbox roots the transaction reset
 */
public record BlockTransaction(
    Bytes signed, boolean succeeded, List<MailboxEvent> events, List<ChainId> resets) {

  /** The transaction type of OP Stack deposits, which always come first in a block. */
  private static final byte DEPOSIT = 0x7e;

  public BlockTransaction {
    events = List.copyOf(events);
    resets = List.copyOf(resets);
  }

  /** Creates a transaction without receipt data, for those that follow the block's xTs. */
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
