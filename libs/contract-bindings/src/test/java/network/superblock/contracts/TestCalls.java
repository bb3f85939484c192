package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.MAILBOX;
import static network.superblock.contracts.ContractArtifact.SETTLEMENT;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxKey;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.superblock.SuperblockHeader;

/** Calls that no service makes. */
final class TestCalls {
  private TestCalls() {}

  /** Reads a message as its receiver: the destination and receiver are the chain and the caller. */
  static ContractCall<Bytes> read(MailboxHeader header) {
    return MAILBOX.query(
        AbiValues::bytes,
        "read",
        header.source(),
        header.sender(),
        header.session(),
        header.label());
  }

  /** Writes a message as its sender: the source and sender are the chain and the caller. */
  static Bytes write(MailboxMessage message) {
    var header = message.header();
    return MAILBOX.call(
        "write",
        header.destination(),
        header.receiver(),
        header.session(),
        header.label(),
        message.data());
  }

  static ContractCall<MailboxKey> messageKey(MailboxHeader header) {
    return MAILBOX.query(
        values -> new MailboxKey(values.word()),
        "messageKey",
        header.source(),
        header.destination(),
        header.sender(),
        header.receiver(),
        header.session(),
        header.label());
  }

  /** The highest slot ever published; a rollback does not lower it. */
  static ContractCall<Slot> lastSlot() {
    return SETTLEMENT.query(AbiValues::slot, "lastSlot");
  }

  static ContractCall<Hash32> superblockHash(SuperblockHeader header) {
    return SETTLEMENT.query(AbiValues::word, "superblockHash", header);
  }

  static Bytes setPublisher(Address next) {
    return SETTLEMENT.call("setPublisher", next);
  }
}
