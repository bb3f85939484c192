package network.superblock.bench.rollups;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.clients.execution.geth.GethClient;
import network.superblock.embedded.ethereum.Genesis;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.ethereum.GethOptions;
import network.superblock.embedded.ethereum.GethOptions.Account;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import org.web3j.utils.Numeric;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds the least processor time that a rollup's blocks need. One bare geth builds and imports each
 * block once, and a second one imports it, as a verifying client does.
 */
final class BlockReplay {

  private final ChainId chain;
  private final GethClient source;
  private final List<Payload> blocks = new ArrayList<>();
  private final SortedMap<Address, Account> accounts;
  private final int first;

  /** The measured part begins behind the next block, which holds the xTs that have committed. */
  BlockReplay(DevnetProcess devnet, ChainId chain) throws InterruptedException {
    var node = requireNonNull(devnet.nodes().get(chain));
    this.accounts = accountsIn(devnet.data().resolve("rollup-" + chain, "genesis.json"));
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
    try (var geth = Geth.start(GethOptions.of(genesis).with(accounts))) {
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

  /** No two devnets have the same balances in their genesis, so this reads the devnet's own. */
  private static SortedMap<Address, Account> accountsIn(Path genesis) {
    var accounts = new TreeMap<Address, Account>();
    for (var entry : JsonMapper.shared().readTree(genesis).required("alloc").properties()) {
      var json = entry.getValue();
      var storage = new TreeMap<Hash32, Hash32>();
      for (var slot : json.path("storage").properties()) {
        storage.put(Hash32.fromHex(slot.getKey()), Hash32.fromHex(slot.getValue().asString()));
      }
      accounts.put(
          Address.fromHex(entry.getKey()),
          new Account(
              Numeric.toBigInt(json.path("balance").asString("0x0")),
              Numeric.toBigInt(json.path("nonce").asString("0x0")).longValueExact(),
              Bytes.fromHex(json.path("code").asString("0x")),
              storage));
    }
    return accounts;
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
