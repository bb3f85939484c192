package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.MAILBOX;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * Calls of a rollup's mailbox. See docs/protocol.md, "The mailbox".
 *
 * <p>A method that returns {@link Bytes} gives the input of a transaction that has no result.
 */
public final class MailboxContract {

  private MailboxContract() {}

  public static Bytes creation(Address coordinator) {
    return MAILBOX.creation(coordinator);
  }

  /**
   * Delivers an xT's messages and opens the mailbox for its legs, which follow in the same block.
   * Only the coordinator may.
   *
   * @param block the only one in which the call succeeds
   */
  public static Bytes begin(BlockNumber block, XtId xt, List<MailboxMessage> messages) {
    return MAILBOX.call("begin", block.value(), xt.hash(), messages);
  }

  /** Closes the mailbox behind the last leg of a block. Only the coordinator may. */
  public static Bytes end() {
    return MAILBOX.call("end");
  }

  public static ContractCall<Address> coordinator() {
    return MAILBOX.query(AbiValues::address, "coordinator");
  }

  public static ContractCall<Hash32> inboxRoot(ChainId source) {
    return MAILBOX.query(AbiValues::word, "inboxRoot", source);
  }

  public static ContractCall<Hash32> outboxRoot(ChainId destination) {
    return MAILBOX.query(AbiValues::word, "outboxRoot", destination);
  }
}
