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
 * A rollup's block.
 *
 * @param slot the slot in which its timestamp lies
 * @param includedXts the xTs in its top, in the order of the log
 * @param block the RLP of the Ethereum block
 * @param requests its execution layer requests (EIP-7685); the header holds their hash alone, and
 *     an execution client asks for all of them
 * @param broken the committed xTs that an OP rollup gives up with this block
 * @param head its signed head; a candidate block has none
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

  /** Makes a block whose head is not signed. */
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

  /** Makes a block that gives up no xT. */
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

  /** Returns this block with the xTs that the rollup gives up. */
  public L2Block givingUp(List<BrokenXt> xts) {
    return new L2Block(
        slot, chain, number, hash, parentHash, includedXts, block, requests, evidence, xts, head);
  }

  /** Returns this block with the sequencer's count of rewinds, and without a signature. */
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

  /** Counts the bytes that make up nearly all of the block's record. */
  public long size() {
    return evidence.sizeWith(block, requests);
  }

  /** Names the block before this one. Block 0 has none, and is never sent. */
  public BlockRef parent() {
    return new BlockRef(new BlockNumber(number.value() - 1), parentHash);
  }

  public BlockRef ref() {
    return new BlockRef(number, hash);
  }
}
