package network.superblock.sequencer.building;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.trie.OrderedRoot;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.message.BlockEvidence;

/**
 * Reads an executed block's evidence from the client. It leaves the pool part's receipts out, since
 * users choose their size. See docs/protocol.md, "Evidence".
 */
record EvidenceReader(ExecutionClient client, Address mailbox) {

  /** Shows that a block without a top has not opened the mailbox. */
  BlockEvidence withoutTop(Payload block) {
    if (!block.header().mayHaveLog(mailbox, MailboxEvent.BEGUN)) {
      return BlockEvidence.NONE;
    }
    try {
      var proof = client.prove(block, mailbox, List.of(MailboxLayout.BEGINS));
      return new BlockEvidence(List.of(), proof.account(), proof.slots());
    } catch (JsonRpcException _) {
      // Anvil forgets the state of an old block, but it keeps the receipts.
      return new BlockEvidence(client.receipts(block), List.of(), List.of());
    }
  }

  /**
   * Shows what a block's top has done, and that nothing behind it has opened the mailbox.
   *
   * @param receipts all of the block's
   * @param topEnd counts the transactions of the deposits and the top
   * @param roots the storage slots of the mailbox's roots towards the xTs' other rollups
   */
  BlockEvidence withTop(Payload block, List<Bytes> receipts, int topEnd, Collection<Hash32> roots) {
    var hasPool = receipts.size() > topEnd;
    var slots = new TreeSet<>(roots);
    if (hasPool) {
      slots.add(MailboxLayout.BEGINS);
    }
    var proof = client.prove(block, mailbox, List.copyOf(slots));
    return new BlockEvidence(
        receipts.subList(0, topEnd),
        hasPool ? OrderedRoot.proveFirst(receipts, topEnd) : List.of(),
        proof.account(),
        proof.slots());
  }
}
