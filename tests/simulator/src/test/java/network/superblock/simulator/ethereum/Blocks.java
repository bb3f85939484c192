package network.superblock.simulator.ethereum;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;

/** Every block that any client ever built: what comes of executing its bytes. */
public final class Blocks {

  private final Map<Hash32, ExecutedBlock> byHash = new HashMap<>();

  public ExecutedBlock put(ExecutedBlock block) {
    byHash.put(block.hash(), block);
    return block;
  }

  /**
   * The block that hashes to {@code hash}.
   *
   * @throws IllegalArgumentException if nobody ever built it
   */
  public ExecutedBlock of(Hash32 hash) {
    var block = byHash.get(hash);
    if (block == null) {
      throw new IllegalArgumentException("no block hashes to " + hash);
    }
    return block;
  }

  public ExecutedBlock parentOf(ExecutedBlock block) {
    return of(block.parentHash());
  }

  /** Lists the xTs of the block and its ancestors, oldest first. */
  public List<XtId> xtsUpTo(ExecutedBlock head) {
    var xts = new ArrayList<XtId>();
    for (var block = head; block.number().value() > 0; block = parentOf(block)) {
      xts.addAll(0, block.xts());
    }
    return xts;
  }

  /** Whether {@code last} is {@code block} or descends from it. */
  public boolean isInChainOf(ExecutedBlock last, ExecutedBlock block) {
    var found = last;
    while (found.number().compareTo(block.number()) > 0) {
      found = parentOf(found);
    }
    return found.hash().equals(block.hash());
  }
}
