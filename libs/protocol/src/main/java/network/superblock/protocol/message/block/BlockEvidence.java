package network.superblock.protocol.message.block;

import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;

/**
 * The data with which the block store checks a block without executing it.
 *
 * @param receipts the block's first receipts in EIP-2718 encoding: at least those of the top
 * @param laterReceipts the trie hashes that stand in for the omitted receipts ({@link
 *     network.superblock.ethereum.trie.OrderedRoot#proveFirst}); empty if all or none are omitted
 * @param mailboxAccount the EIP-1186 account proof of the mailbox under the block's state root
 * @param mailboxSlots EIP-1186 proofs of the mailbox roots that the block used. If omitted receipts
 *     could hide an xT, also a proof of the mailbox's count of xTs in the block
 */
public record BlockEvidence(
    List<Bytes> receipts,
    List<Hash32> laterReceipts,
    List<Bytes> mailboxAccount,
    List<StorageProof> mailboxSlots) {

  public static final BlockEvidence NONE = new BlockEvidence(List.of(), List.of(), List.of());

  public BlockEvidence {
    receipts = List.copyOf(receipts);
    laterReceipts = List.copyOf(laterReceipts);
    mailboxAccount = List.copyOf(mailboxAccount);
    mailboxSlots = List.copyOf(mailboxSlots);
  }

  /** Creates a block's receipts and mailbox proofs, with either all of the receipts or none. */
  public BlockEvidence(
      List<Bytes> receipts, List<Bytes> mailboxAccount, List<StorageProof> mailboxSlots) {
    this(receipts, List.of(), mailboxAccount, mailboxSlots);
  }

  /**
   * Returns true if the block came with receipts but without the state proof of the mailbox
   * contract, which is required if the block contains xTs.
   */
  public boolean lacksProofs() {
    return !receipts.isEmpty() && mailboxAccount.isEmpty();
  }

  /** Returns the size of a block, its EIP-7685 requests and receipts, without Merkle proofs. */
  public long sizeWith(Bytes block, List<Bytes> requests) {
    return block.size()
        + Stream.concat(requests.stream(), receipts.stream()).mapToLong(Bytes::size).sum();
  }

  /**
   * Reads the mailbox roots from the block's storage proofs, without verifying the proofs.
   *
   * @throws IllegalArgumentException if the proofs lack the roots for one of the peer rollups
   */
  public MailboxRoots rootsTowards(Collection<ChainId> peers) {
    var pairs = new TreeMap<ChainId, PairRoots>();
    for (var peer : peers) {
      var inbox = wordAt(MailboxLayout.inboxRoot(peer));
      pairs.put(peer, new PairRoots(inbox, wordAt(MailboxLayout.outboxRoot(peer))));
    }
    return new MailboxRoots(pairs);
  }

  private Hash32 wordAt(Hash32 slot) {
    return mailboxSlots.stream()
        .filter(proof -> proof.slot().equals(slot))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("the evidence lacks the slot " + slot))
        .value();
  }

  /** A storage slot's value (a 32-byte word) and the trie nodes that prove it. */
  public record StorageProof(Hash32 slot, Hash32 value, List<Bytes> nodes) {
    public StorageProof {
      nodes = List.copyOf(nodes);
    }
  }
}
