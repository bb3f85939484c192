package network.superblock.blockstore;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.superblock.blockstore.domain.ChainEffect;
import network.superblock.blockstore.domain.ChainInput;
import network.superblock.blockstore.domain.ChainInput.Sent;
import network.superblock.blockstore.domain.ChainState;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Step;

/** The result of passing a batch of inputs to one rollup's validator. */
record ChainStep(ChainState before, List<ChainInput> inputs, Step<ChainState, ChainEffect> step) {

  ChainId chain() {
    return before.chain();
  }

  List<ChainEffect> effects() {
    return step.effects();
  }

  /** Returns the time at which each pending or newly received block was read, by block hash. */
  Map<Hash32, Instant> readAt() {
    var readAt = new HashMap<Hash32, Instant>();
    for (var sent : before.waiting()) {
      readAt.put(sent.block().hash(), sent.at());
    }
    for (var input : inputs) {
      if (input instanceof Sent sent) {
        readAt.putIfAbsent(sent.block().hash(), sent.at());
      }
    }
    return readAt;
  }
}
