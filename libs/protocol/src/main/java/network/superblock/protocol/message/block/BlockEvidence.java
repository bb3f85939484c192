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
 * The receipts and Merkle proofs with which the block store checks a block without executing it.
 *
 * @param receipts the block's first receipts in EIP-2718 encoding, including those of all xTs
 * @param laterReceipts the trie hashes that stand in for the omitted receipts ({@link
 *     network.superblock.ethereum.trie.OrderedRoot#proveFirst}); empty if all or none are omitted
 * @param mailboxAccount the EIP-1186 account proof of the mailbox under the block's state root
 * @param mailboxSlots EIP-1186 storage proofs of the mailbox roots that the block used. If some
 *     receipts are omitted, a proof of the mailbox's xT counter may be needed to show that they
 *     hide no xT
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

  /** Creates a block's evidence for the case that its receipts are either complete or absent. */
  public BlockEvidence(
      List<Bytes> receipts, List<Bytes> mailboxAccount, List<StorageProof> mailboxSlots) {
    this(receipts, List.of(), mailboxAccount, mailboxSlots);
  }

  /**
   * Returns true if the block has receipts but no account proof of the mailbox. A block that
   * contains xTs needs both.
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
   * Returns the mailbox's inbox and outbox roots for the given rollups, as stated in the block's
   * storage proofs. Does not verify the proofs.
   *
   * @throws IllegalArgumentException if a proof for one of the rollups is missing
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
