package network.superblock.sequencer.domain.client;

import java.time.Instant;
import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.block.BlockEvidence;

/**
 * A block from the execution client, with the data needed to validate it.
 *
 * @param rlp the whole block
 * @param requests its execution layer requests (EIP-7685)
 */
public record BuiltBlock(
    BlockRef ref,
    Hash32 parentHash,
    Instant timestamp,
    Bytes rlp,
    List<Bytes> requests,
    BlockEvidence evidence) {

  public BuiltBlock {
    requests = List.copyOf(requests);
  }
}
