package network.superblock.sequencer.building;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.Receipt;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.trie.OrderedRoot;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.message.block.BlockEvidence;

/**
 * Reads an executed block's evidence, its receipts and storage proofs, from the client. Omits the
 * mempool section's receipts, since users control their size. See docs/spec/block-store.md,
 * "Evidence".
 */
record EvidenceReader(ExecutionClient client, Address mailbox) {

  /**
   * Returns the evidence that shows the block store that a block without xTs never called the
   * mailbox's {@code begin}.
   */
  BlockEvidence withoutTop(Payload block) {
    var receipts = mayReset(block) ? client.receipts(block) : List.<Bytes>of();
    var shown = resetsEnd(block, receipts);
    if (shown > 0) {
      var hidesBegin =
          shown < receipts.size() && block.header().mayHaveLog(mailbox, MailboxEvent.BEGUN);
      return showing(block, receipts, shown, hidesBegin ? Set.of(MailboxLayout.BEGINS) : Set.of());
    }
    if (!block.header().mayHaveLog(mailbox, MailboxEvent.BEGUN)) {
      return BlockEvidence.NONE;
    }
    try {
      var proof = client.prove(block, mailbox, List.of(MailboxLayout.BEGINS));
      return new BlockEvidence(List.of(), proof.account(), proof.slots());
    } catch (JsonRpcException _) {
      // Use receipts instead of a storage proof: anvil prunes old state, but keeps receipts.
      return new BlockEvidence(client.receipts(block), List.of(), List.of());
    }
  }

  /**
   * Returns the evidence for a block with xTs: receipts and storage proofs that show the xTs'
   * effects, and that no later transaction called the mailbox's {@code begin}.
   *
   * @param receipts all receipts of the block
   * @param topEnd the index of the first transaction after the block's top
   * @param roots the mailbox's storage slots to prove: its message roots for the xTs' other rollups
   */
  BlockEvidence withTop(Payload block, List<Bytes> receipts, int topEnd, Collection<Hash32> roots) {
    var shown = Math.max(topEnd, resetsEnd(block, receipts));
    var slots = new TreeSet<>(roots);
    if (shown < receipts.size()) {
      slots.add(MailboxLayout.BEGINS);
    }
    return showing(block, receipts, shown, slots);
  }

  private BlockEvidence showing(Payload block, List<Bytes> receipts, int shown, Set<Hash32> slots) {
    var later =
        shown < receipts.size() ? OrderedRoot.proveFirst(receipts, shown) : List.<Hash32>of();
    if (slots.isEmpty()) {
      return new BlockEvidence(receipts.subList(0, shown), later, List.of(), List.of());
    }
    try {
      var proof = client.prove(block, mailbox, List.copyOf(slots));
      return new BlockEvidence(receipts.subList(0, shown), later, proof.account(), proof.slots());
    } catch (JsonRpcException _) {
      // Use all the block's receipts as evidence instead of a storage proof. The execution client
      // cannot prove pruned state, and may refuse to prove a block that is not canonical yet.
      return new BlockEvidence(receipts, List.of(), List.of());
    }
  }

  private boolean mayReset(Payload block) {
    return block.header().mayHaveLog(mailbox, MailboxLayout.ROOTS_RESET);
  }

  /**
   * Returns the index after the last receipt with an event that resets one of the mailbox's message
   * roots, or 0 if there is none.
   */
  private int resetsEnd(Payload block, List<Bytes> receipts) {
    var end = mayReset(block) ? receipts.size() : 0;
    while (end > 0 && !resets(receipts.get(end - 1))) {
      end--;
    }
    return end;
  }

  private boolean resets(Bytes receipt) {
    try {
      return Receipt.decode(receipt).logs().stream()
          .anyMatch(log ->
              log.contract().equals(mailbox) && MailboxEvent.resetPeer(log.topics()).isPresent());
    } catch (MalformedRlpException malformed) {
      throw new IllegalStateException("the client has given a malformed receipt", malformed);
    }
  }
}
