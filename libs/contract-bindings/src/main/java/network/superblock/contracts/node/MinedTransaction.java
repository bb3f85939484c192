package network.superblock.contracts.node;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;

/**
 * The result of a mined transaction, from its receipt.
 *
 * @param height the number of its block
 * @param created the new contract; empty if the transaction is a call
 */
public record MinedTransaction(
    Hash32 hash,
    long height,
    Hash32 blockHash,
    boolean succeeded,
    long gasUsed,
    Optional<Address> created,
    List<ContractLog> logs) {

  public MinedTransaction {
    logs = List.copyOf(logs);
  }
}
