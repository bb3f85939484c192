package network.superblock.clients.execution;

import java.util.List;
import network.superblock.ethereum.Bytes;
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
}
