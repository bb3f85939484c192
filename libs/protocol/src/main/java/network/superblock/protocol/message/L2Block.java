package network.superblock.protocol.message;

import java.util.List;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.protocol.message.block.HeadSignature;

/**
 * A rollup's block, as sent to the block store.
 *
 * @param slot the slot that contains the block's timestamp
 * @param includedXts the xTs in the block, in commit order
 * @param block the RLP of the Ethereum block
 * @param requests the block's execution layer requests (EIP-7685), which an execution client needs
 *     to import it
 * @param broken the committed xTs that an OP rollup declares it will never execute
 * @param head the sequencer's signature on this block; a candidate block has none
 */
public record L2Block(
    Slot slot,
    ChainId chain,
    BlockNumber number,
    Hash32 hash,
    Hash32 parentHash,
    List<XtId> includedXts,
    Bytes block,
    List<Bytes> requests,
    BlockEvidence evidence,
    List<BrokenXt> broken,
    HeadSignature head)
    implements ProtocolMessage {

  public L2Block {
    includedXts = List.copyOf(includedXts);
    requests = List.copyOf(requests);
    broken = List.copyOf(broken);
  }

  /** Creates a block message that its sequencer has not signed. */
  public L2Block(
      Slot slot,
      ChainId chain,
      BlockNumber number,
      Hash32 hash,
      Hash32 parentHash,
      List<XtId> includedXts,
      Bytes block,
      List<Bytes> requests,
      BlockEvidence evidence,
      List<BrokenXt> broken) {
    this(
        slot,
        chain,
        number,
        hash,
        parentHash,
        includedXts,
        block,
        requests,
        evidence,
        broken,
        HeadSignature.NONE);
  }

  /** Creates a block message that does not declare any committed xT impossible to execute. */
  public L2Block(
      Slot slot,
      ChainId chain,
      BlockNumber number,
      Hash32 hash,
      Hash32 parentHash,
      List<XtId> includedXts,
      Bytes block,
      List<Bytes> requests,
      BlockEvidence evidence) {
    this(slot, chain, number, hash, parentHash, includedXts, block, requests, evidence, List.of());
  }

  /** Returns a copy of the block that lists committed xTs its rollup will never execute. */
  public L2Block withBroken(List<BrokenXt> xts) {
    return new L2Block(
        slot, chain, number, hash, parentHash, includedXts, block, requests, evidence, xts, head);
  }

  /**
   * Returns an unsigned copy of the block with the given rewind count: how often the rollup has
   * reorged blocks that were already sent to the block store.
   */
  public L2Block withRewinds(long rewinds) {
    return withHead(new HeadSignature(rewinds, Hash32.ZERO, Bytes.EMPTY));
  }

  public L2Block withHead(HeadSignature signed) {
    return new L2Block(
        slot,
        chain,
        number,
        hash,
        parentHash,
        includedXts,
        block,
        requests,
        evidence,
        broken,
        signed);
  }

  /** Returns the approximate record size: the block, its execution requests and receipts. */
  public long size() {
    return evidence.sizeWith(block, requests);
  }

  /** Returns a reference to the parent block. Block 0 has no parent, but is never sent. */
  public BlockRef parent() {
    return new BlockRef(new BlockNumber(number.value() - 1), parentHash);
  }

  public BlockRef ref() {
    return new BlockRef(number, hash);
  }
}
