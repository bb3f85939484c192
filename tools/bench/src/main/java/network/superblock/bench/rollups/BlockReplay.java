package network.superblock.bench.rollups;

import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.clients.execution.geth.GethClient;
import network.superblock.devnet.setup.GenesisState;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.ethereum.Genesis;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.ethereum.GethOptions;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.sequencer.BlockAttributes;

/**
 * Finds the least processor time that a rollup's blocks need. One bare geth builds and imports each
 * block once, and a second one imports it, as a verifying client does.
 */
final class BlockReplay {

  private final ChainId chain;
  private final GethClient source;
  private final List<Payload> blocks = new ArrayList<>();
  private final int first;

  /** The measured part begins behind the next block, which holds the xTs that have committed. */
  BlockReplay(ChainId chain, URI node) throws InterruptedException {
    this.chain = chain;
    this.source = new GethClient(BareClient.rpc(node), BareClient.rpc(node), chain);
    this.first = nextBlock() + 1;
  }

  /** Ends the measured part with the next block, and copies the chain. */
  void end() throws InterruptedException {
    var last = nextBlock();
    for (var number = 0; number <= last; number++) {
      blocks.add(source.payload(new BlockNumber(number)).orElseThrow());
    }
  }

  private int nextBlock() throws InterruptedException {
    var head = source.head().number().value();
    while (source.head().number().value() == head) {
      Thread.sleep(20);
    }
    return Math.toIntExact(head + 1);
  }

  /** Returns the processor time of both clients. No other geth of this process may be running. */
  double millis() {
    return (double) replay(true).plus(replay(false)).toMillis();
  }

  private Duration replay(boolean builds) {
    var genesis = Genesis.of(chain.value()).at(blocks.getFirst().header().timestamp());
    try (var geth = Geth.start(GethOptions.of(genesis).with(GenesisState.of(rollup())))) {
      var token = EngineToken.of(geth.jwtSecret(), InstantSource.system());
      var client =
          new GethClient(
              BareClient.rpc(geth.engine(), token), BareClient.rpc(geth.node().rpc()), chain);
      blocks.subList(1, first).forEach(block -> adopt(client, block));
      var before = RollupsBenchmark.processorTime(ProcessHandle.current(), "geth");
      for (var number = first; number < blocks.size(); number++) {
        if (builds) {
          build(client, blocks.get(number - 1), blocks.get(number));
        }
        adopt(client, blocks.get(number));
      }
      return RollupsBenchmark.processorTime(ProcessHandle.current(), "geth").minus(before);
    }
  }

  private Rollup rollup() {
    return Rollup.number(0).chain().equals(chain) ? Rollup.number(0) : Rollup.number(1);
  }

  private static void build(GethClient client, Payload parent, Payload block) {
    var header = block.header();
    var attributes =
        BlockAttributes.after(parent.header().ref(), header.timestamp(), header.feeRecipient());
    if (!(client.build(attributes, block.block().transactions()) instanceof BuildResult.Built)) {
      throw new IllegalStateException("a bare geth cannot build block " + header.number());
    }
  }

  private static void adopt(GethClient client, Payload block) {
    if (!(client.adopt(block) instanceof PayloadStatus.Valid)) {
      throw new IllegalStateException("a bare geth refuses block " + block.header().number());
    }
  }
}
