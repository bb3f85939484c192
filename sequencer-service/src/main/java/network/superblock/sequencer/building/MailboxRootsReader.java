package network.superblock.sequencer.building;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.libp2p.wire.LruMap;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import org.slf4j.LoggerFactory;

/**
 * Reads the hash of the mailbox's roots after a block from the execution client. It queries the
 * client only if the block may have changed the roots or the parent's roots are not cached. The
 * cache is keyed by block hash, so it is reorg-safe. Thread-safe.
 */
public final class MailboxRootsReader {

  /**
   * How long block signing waits for the execution client to return the mailbox's message roots.
   * After a timeout, blocks are signed without the roots until that request has ended.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** How many blocks' mailbox roots are cached: several times as many as may await a verdict. */
  private static final int REMEMBERED_BLOCKS = 512;

  /**
   * EVM bytecode that returns the values of the storage slots listed in its calldata. An {@code
   * eth_call} overrides the mailbox's code with it to read all message roots at once.
   */
  private static final String READ_SLOTS = "0x5f5b80355481526020018036116001575ff3";

  private final ExecutionClient client;
  private final Address mailbox;
  private final Supplier<List<ChainId>> peers;
  private final Map<Hash32, Hash32> known = new LruMap<>(REMEMBERED_BLOCKS);
  private final OutageLog outage =
      new OutageLog(
          LoggerFactory.getLogger(MailboxRootsReader.class),
          "signed heads include the mailbox's roots again");
  private Future<Hash32> lastRead = CompletableFuture.completedFuture(Hash32.ZERO);

  /**
   * Creates a reader of the mailbox's message roots, which it stores per peer rollup.
   *
   * @param peers supplies the chain ids of all rollups ever registered on L1; may throw
   */
  public MailboxRootsReader(
      ExecutionClient client, Address mailbox, Supplier<List<ChainId>> peers) {
    this.client = client;
    this.mailbox = mailbox;
    this.peers = peers;
  }

  /**
   * Returns the hash of the mailbox's message roots after a canonical block; empty if the execution
   * client is down or has pruned the block's state.
   */
  public synchronized Optional<Hash32> after(BlockHeader block) {
    var hash = block.hash();
    var roots =
        Optional.ofNullable(known.get(hash))
            .or(() ->
                Optional.ofNullable(mayChangeRoots(block) ? null : known.get(block.parentHash())))
            .or(() -> readInTime(hash));
    roots.ifPresent(found -> known.put(hash, found));
    return roots;
  }

  private boolean mayChangeRoots(BlockHeader block) {
    return block.mayHaveLog(mailbox, MailboxEvent.BEGUN)
        || block.mayHaveLog(mailbox, MailboxLayout.ROOTS_RESET);
  }

  private Optional<Hash32> readInTime(Hash32 block) {
    if (!lastRead.isDone()) {
      return Optional.empty();
    }
    var task = new FutureTask<>(() -> read(block).hash());
    lastRead = task;
    Thread.ofVirtual().name("mailbox-roots").start(task);
    try {
      var roots = task.get(TIMEOUT.toMillis(), MILLISECONDS);
      outage.worked();
      return Optional.of(roots);
    } catch (ExecutionException | TimeoutException e) {
      outage.failed("heads are signed without the mailbox's roots: " + Failures.describe(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }

  private MailboxRoots read(Hash32 block) {
    var chains = peers.get();
    if (chains.isEmpty()) {
      return MailboxRoots.EMPTY;
    }
    var slots = new StringBuilder("0x");
    for (var peer : chains) {
      slots.append(MailboxLayout.inboxRoot(peer).bytes().toHex());
      slots.append(MailboxLayout.outboxRoot(peer).bytes().toHex());
    }
    var response =
        client.read(
            "eth_call",
            Map.of("to", mailbox.toString(), "data", slots.toString()),
            Map.of("blockHash", block.toString()),
            Map.of(mailbox.toString(), Map.of("code", READ_SLOTS)));
    var words = Bytes.fromHex(response.asString());
    var pairs = new TreeMap<ChainId, PairRoots>();
    for (var i = 0; i < chains.size(); i++) {
      pairs.put(chains.get(i), new PairRoots(word(words, 2 * i), word(words, 2 * i + 1)));
    }
    return new MailboxRoots(pairs);
  }

  private static Hash32 word(Bytes words, int index) {
    return new Hash32(words.slice(index * AbiWord.SIZE, (index + 1) * AbiWord.SIZE));
  }
}
