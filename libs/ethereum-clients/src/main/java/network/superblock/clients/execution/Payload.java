package network.superblock.clients.execution;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;

/**
 * All that a client needs to execute a block.
 *
 * @param requests what contracts asked of the consensus layer in the block (EIP-7685), each with
 *     its type first. The header names their hash, but they are no part of the block's RLP. Anyone
 *     may make such a request, so they must go where the block goes.
 */
public record Payload(EthereumBlock block, List<Bytes> requests) {

  public Payload {
    requests = List.copyOf(requests);
  }

  public BlockHeader header() {
    return block.header();
  }

  public Hash32 hash() {
    return header().hash();
  }
}
