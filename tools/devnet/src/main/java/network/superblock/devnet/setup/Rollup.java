package network.superblock.devnet.setup;

import network.superblock.devnet.chain.DevKey;
import network.superblock.ethereum.ChainId;

/** One rollup of the devnet: its chain and its sequencer's keys. */
public record Rollup(int index, ChainId chain, DevKey sequencer, DevKey coordinator) {

  /** Returns the rollup at an index. Chain ids are 77777, 88888, 99999, then 100001 and up. */
  public static Rollup number(int index) {
    var id = index < 3 ? 77_777 + 11_111L * index : 100_001 + (index - 3);
    return new Rollup(
        index, new ChainId(id), DevKey.named("sequencer " + id), DevKey.named("coordinator " + id));
  }
}
