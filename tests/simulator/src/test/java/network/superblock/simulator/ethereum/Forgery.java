package network.superblock.simulator.ethereum;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.message.L2Block;

/** Blocks that no honest sequencer sends instead of another block. */
public final class Forgery {

  private final Blocks blocks;
  private final Set<Hash32> made = new HashSet<>();

  public Forgery(Blocks blocks) {
    this.blocks = blocks;
  }

  /** The block with its transactions twice, as no client would execute it. */
  public L2Block withLegTwice(L2Block block) {
    var honest = blocks.of(block.hash());
    var transactions = new ArrayList<>(honest.transactions());
    transactions.addAll(honest.transactions());
    return forged(block, honest, transactions, honest.top(), honest.after(), false);
  }

  /** A sound block without any transaction at the same position. */
  public L2Block emptySibling(L2Block block) {
    var honest = blocks.of(block.hash());
    var parent = blocks.parentOf(honest);
    return forged(block, honest, List.of(), List.of(), parent.after(), parent.isSound());
  }

  public boolean hasMade(Hash32 hash) {
    return made.contains(hash);
  }

  private L2Block forged(
      L2Block block,
      ExecutedBlock honest,
      List<Bytes> transactions,
      List<ExecutedBlock.ExecutedXt> top,
      State after,
      boolean isSound) {
    var seed = new Keccak256().update(honest.hash().bytes()).update((byte) transactions.size());
    var ref = new BlockRef(honest.number(), Hash32.of(seed.digest()));
    made.add(ref.hash());
    var forged =
        blocks.put(
            new ExecutedBlock(
                honest.chain(),
                ref,
                honest.parentHash(),
                honest.timestamp(),
                transactions,
                top,
                after,
                isSound));
    return new L2Block(
        block.slot(),
        block.chain(),
        block.number(),
        ref.hash(),
        block.parentHash(),
        forged.xts(),
        ref.hash().bytes(),
        block.requests(),
        block.evidence());
  }
}
