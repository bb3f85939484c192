package network.superblock.ethereum.block;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/** A log entry as receipts and traces hold it. */
public record ContractLog(Address contract, List<Hash32> topics, Bytes data) {

  public ContractLog {
    topics = List.copyOf(topics);
  }
}
