package network.superblock.clients.execution;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.message.block.BlockEvidence.StorageProof;

/**
 * The proof of an account and its storage (EIP-1186).
 *
 * @param account the trie nodes from the state root to the account
 */
public record AccountProof(List<Bytes> account, List<StorageProof> slots) {

  public AccountProof {
    account = List.copyOf(account);
    slots = List.copyOf(slots);
  }

  /** Returns true if the proof starts at the block's state root. Does not verify further nodes. */
  public boolean isOf(BlockHeader block) {
    return startsAt(block.stateRoot());
  }

  public boolean startsAt(Hash32 stateRoot) {
    return !account.isEmpty() && Keccak256.hash(account.getFirst()).equals(stateRoot);
  }
}
