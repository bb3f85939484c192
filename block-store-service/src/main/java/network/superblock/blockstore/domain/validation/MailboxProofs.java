package network.superblock.blockstore.domain.validation;

import static java.util.Objects.requireNonNull;
import static network.superblock.blockstore.domain.validation.InvalidBlockException.require;
import static network.superblock.blockstore.domain.validation.InvalidBlockException.requireEqual;

import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.trie.AccountState;
import network.superblock.ethereum.trie.PatriciaTrie;
import network.superblock.ethereum.trie.ProofResult.Absent;
import network.superblock.ethereum.trie.ProofResult.Invalid;
import network.superblock.ethereum.trie.ProofResult.Present;
import network.superblock.ethereum.trie.StateProof;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.protocol.message.block.BlockEvidence.StorageProof;

/** Checks a block's proofs of the mailbox against its state root. */
final class MailboxProofs {

  private MailboxProofs() {}

  /**
   * Checks that a block's storage proofs show exactly the expected roots in the mailbox contract.
   *
   * @param begins how many xTs the mailbox's storage must have counted in this block; empty to skip
   *     that check
   */
  static void requireState(
      MailboxRoots roots,
      OptionalInt begins,
      Address contract,
      BlockHeader header,
      BlockEvidence evidence)
      throws InvalidBlockException {
    var expected = wordsOf(roots);
    var slots = new TreeSet<>(expected.keySet());
    if (begins.isPresent()) {
      slots.add(MailboxLayout.BEGINS);
    }
    requireSlots(slots, evidence.mailboxSlots());
    if (slots.isEmpty()) {
      return;
    }
    // A block without xTs may prove that the mailbox is not deployed yet. Such a block needs a
    // proof whenever its logs bloom matches a mailbox event, which any user can cause.
    var mayBeMissing = expected.isEmpty() && begins.orElse(0) == 0;
    var storageRoot = storageRoot(contract, header.stateRoot(), evidence, mayBeMissing);
    var proven = new TreeMap<Hash32, Hash32>();
    for (var proof : evidence.mailboxSlots()) {
      var word = word(storageRoot, proof);
      requireEqual(word, proof.value(), BlockFault.INVALID_PROOF);
      proven.put(proof.slot(), word);
    }
    if (begins.isPresent()) {
      var word = requireNonNull(proven.remove(MailboxLayout.BEGINS));
      var count = MailboxLayout.beginsIn(header.number(), word);
      require(
          count == begins.getAsInt(),
          BlockFault.STRAY_COORDINATOR_CALL,
          "the block calls begin %d times for %d xTs".formatted(count, begins.getAsInt()));
    }
    requireEqual(expected, proven, BlockFault.WRONG_MAILBOX);
  }

  /**
   * Keeps only the storage proofs of the given mailbox roots and xT count, because {@link
   * #requireState} rejects surplus proofs.
   */
  static BlockEvidence reduced(BlockEvidence evidence, MailboxRoots roots, OptionalInt begins) {
    var slots = wordsOf(roots).keySet();
    var proofs =
        evidence.mailboxSlots().stream()
            .filter(proof ->
                slots.contains(proof.slot())
                    || (begins.isPresent() && proof.slot().equals(MailboxLayout.BEGINS)))
            .toList();
    return new BlockEvidence(
        evidence.receipts(), evidence.laterReceipts(), evidence.mailboxAccount(), proofs);
  }

  private static void requireSlots(Set<Hash32> expected, List<StorageProof> proofs)
      throws InvalidBlockException {
    var slots = new TreeSet<Hash32>();
    for (var proof : proofs) {
      var twice = "two proofs of slot " + proof.slot();
      require(slots.add(proof.slot()), BlockFault.WRONG_PROOFS, twice);
    }
    requireEqual(expected, slots, BlockFault.WRONG_PROOFS);
  }

  private static SortedMap<Hash32, Hash32> wordsOf(MailboxRoots mailbox) {
    var words = new TreeMap<Hash32, Hash32>();
    mailbox
        .pairs()
        .forEach((peer, roots) -> {
          words.put(MailboxLayout.inboxRoot(peer), roots.inbox());
          words.put(MailboxLayout.outboxRoot(peer), roots.outbox());
        });
    return words;
  }

  private static Hash32 storageRoot(
      Address contract, Hash32 stateRoot, BlockEvidence evidence, boolean mayBeMissing)
      throws InvalidBlockException {
    var account = StateProof.account(stateRoot, contract, evidence.mailboxAccount());
    return switch (account) {
      case Present<AccountState>(var present) -> present.storageRoot();
      case Absent<AccountState> _ when mayBeMissing -> PatriciaTrie.EMPTY_ROOT;
      case Absent<AccountState> _ -> throw invalid("there is no mailbox at " + contract);
      case Invalid<AccountState>(var reason) -> throw invalid("mailbox account: " + reason);
    };
  }

  private static Hash32 word(Hash32 storageRoot, StorageProof proof) throws InvalidBlockException {
    return switch (StateProof.storage(storageRoot, proof.slot(), proof.nodes())) {
      case Present<Hash32>(var word) -> word;
      case Absent<Hash32> _ -> Hash32.ZERO;
      case Invalid<Hash32>(var reason) ->
          throw invalid("mailbox slot " + proof.slot() + ": " + reason);
    };
  }

  private static InvalidBlockException invalid(String detail) {
    return new InvalidBlockException(BlockFault.INVALID_PROOF, detail);
  }
}
