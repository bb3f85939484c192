package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;

/** One participant of an instance sends such a record to another, through the mailbox topic. */
public sealed interface MailboxRecord extends ProtocolMessage permits CircBatch, DoneReport {

  InstanceId instance();

  ChainId source();

  ChainId destination();
}
