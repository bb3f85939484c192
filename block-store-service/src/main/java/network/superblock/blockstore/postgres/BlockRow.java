package network.superblock.blockstore.postgres;

import java.time.Instant;
import java.util.List;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.L2Block;

/** An accepted L2 block, as a row of the table {@code block}. */
record BlockRow(
    ChainId chainId,
    BlockNumber number,
    Hash32 hash,
    Hash32 parentHash,
    Slot slot,
    Instant sealedAt,
    Hash32 stateRoot,
    Hash32 transactionsRoot,
    Hash32 receiptsRoot,
    int transactions,
    int size,
    List<String> includedXts,
    CheckedBy checkedBy,
    L2Block message,
    Accepted verdict,
    Instant storedAt) {

  static BlockRow of(L2Block block, Accepted verdict, Instant now) {
    try {
      var body = EthereumBlock.decode(block.block());
      var header = body.header();
      return new BlockRow(
          block.chain(),
          block.number(),
          block.hash(),
          block.parentHash(),
          block.slot(),
          header.timestamp(),
          header.stateRoot(),
          header.transactionsRoot(),
          header.receiptsRoot(),
          body.transactions().size(),
          block.block().size(),
          block.includedXts().stream().map(Object::toString).toList(),
          verdict.checkedBy(),
          block,
          verdict,
          now);
    } catch (MalformedRlpException malformed) {
      throw new IllegalStateException("an accepted block is malformed: " + block.hash(), malformed);
    }
  }
}
