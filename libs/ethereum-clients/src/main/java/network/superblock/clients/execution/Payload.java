package network.superblock.clients.execution;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;

/**
 * The data that an execution client needs to execute a block.
 *
 * @param requests the block's execution requests (EIP-7685), each prefixed with its type. The
 *     header has their hash, but the block's RLP omits them. Any user can create such a request, so
 *     they must always accompany the block.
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
