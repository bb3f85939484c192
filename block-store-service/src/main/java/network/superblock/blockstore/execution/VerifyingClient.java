package network.superblock.blockstore.execution;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import network.superblock.blockstore.domain.ChainInput;
import network.superblock.blockstore.domain.ChainInput.FoundInvalid;
import network.superblock.blockstore.domain.ChainInput.FoundValid;
import network.superblock.blockstore.postgres.StoredBlocks;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.protocol.message.L2Block;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An execution client that re-executes one rollup's blocks. Calls run in order on a dedicated
 * thread, so an outage does not block other rollups.
 */
final class VerifyingClient implements AutoCloseable {

  private record ExecutionRequest(L2Block block, Consumer<ChainInput> callback) {}

  private static final Logger log = LoggerFactory.getLogger(VerifyingClient.class);

  private final ChainId chain;
  private final ExecutionClient client;
  private final StoredBlocks archive;
  private final ExecutorService tasks;
  private volatile Optional<String> failure = Optional.empty();
  private volatile boolean hasResponded;

  /**
   * The latest request to re-execute a block. It replaces any earlier request, as after a rewind,
   * because the validator waits for only one block at a time.
   */
  private final AtomicReference<ExecutionRequest> newest = new AtomicReference<>();

  VerifyingClient(ChainId chain, ExecutionClient client, StoredBlocks archive) {
    this.chain = chain;
    this.client = client;
    this.archive = archive;
    this.tasks =
        Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("verifying-client-" + chain).factory());
  }

  /** Returns why the execution client is failing, or empty if it works. */
  Optional<String> failure() {
    return failure;
  }

  boolean hasResponded() {
    return hasResponded;
  }

  /**
   * Re-executes a block asynchronously on the verifying client. Replaces any block that is still
   * queued, so that a rollup cannot flood the task queue.
   */
  void execute(L2Block block, Consumer<ChainInput> callback) {
    if (newest.getAndSet(new ExecutionRequest(block, callback)) == null) {
      tasks.execute(() -> execute(requireNonNull(newest.getAndSet(null))));
    }
  }

  private void execute(ExecutionRequest request) {
    var hash = request.block().hash();
    callWithRetry(request.block(), client::execute)
        .<ChainInput>map(status ->
            status instanceof PayloadStatus.Invalid(var reason)
                ? new FoundInvalid(hash, reason)
                : new FoundValid(hash))
        .ifPresent(request.callback());
  }

  void adopt(L2Block block) {
    tasks.execute(() -> {
      if (callWithRetry(block, client::adopt).orElse(null) instanceof PayloadStatus.Invalid bad) {
        log.error("chain {}: the client refuses block {}: {}", chain, block.hash(), bad.reason());
      }
    });
  }

  /** Retries an Engine API call until the execution client responds. Empty on shutdown. */
  private Optional<PayloadStatus> callWithRetry(
      L2Block block, Function<Payload, PayloadStatus> request) {
    try {
      return Optional.of(
          BackOff.DEFAULT.retry(
              "the verifying client of chain " + chain,
              _ -> !tasks.isShutdown(),
              () -> call(block, request)));
    } catch (InterruptedException | RuntimeException _) {
      // Failed Engine API calls are retried forever, so only a shutdown ends the retries.
      return Optional.empty();
    }
  }

  private PayloadStatus call(L2Block block, Function<Payload, PayloadStatus> request) {
    try {
      var status = request.apply(payload(block));
      if (status instanceof PayloadStatus.Syncing(var remedy)) {
        failure = Optional.of(remedy);
        backfillAncestors(block);
        throw new UnavailableException(remedy);
      }
      failure = Optional.empty();
      hasResponded = true;
      return status;
    } catch (RuntimeException e) {
      failure = Optional.of(Failures.describe(e));
      throw e;
    }
  }

  /**
   * Sends the block's missing ancestors to the execution client, oldest first and one at a time.
   * The client may be new, or may have lost its latest blocks.
   */
  private void backfillAncestors(L2Block block) {
    backfillAcceptedBelow(block.number());
    // The execution client may still lack some ancestors of the block if either is on an abandoned
    // fork. Follow the parent hashes to find and send them.
    var missing = new ArrayDeque<Hash32>();
    var parent = archive.find(chain, block.parentHash());
    while (parent.isPresent()
        && !tasks.isShutdown()
        && client.execute(payload(parent.get())) instanceof PayloadStatus.Syncing) {
      missing.push(parent.get().hash());
      parent = archive.find(chain, parent.get().parentHash());
    }
    for (var hash : missing) {
      var _ = archive.find(chain, hash).map(it -> client.execute(payload(it)));
    }
  }

  /**
   * Syncs the execution client by sending it the accepted blocks from its head to just below height
   * {@code end}. Moves its head after each block, so that an interrupted sync can resume.
   */
  private void backfillAcceptedBelow(BlockNumber end) {
    var next = client.head().number().next();
    var oldest = archive.oldest(chain).orElse(end);
    if (next.compareTo(oldest) < 0) {
      throw new UnavailableException(
          "it needs block %s, and the store begins at block %s: restore the client from a snapshot of another node"
              .formatted(next, oldest));
    }
    for (; next.compareTo(end) < 0 && !tasks.isShutdown(); next = next.next()) {
      failure =
          Optional.of(
              "it is syncing from the block store, and is at %s of %s".formatted(next, end));
      var status = archive.accepted(chain, next).map(it -> client.adopt(payload(it)));
      if (!(status.orElse(null) instanceof PayloadStatus.Valid)) {
        return;
      }
    }
  }

  private static Payload payload(L2Block block) {
    try {
      return new Payload(EthereumBlock.decode(block.block()), block.requests());
    } catch (MalformedRlpException malformed) {
      throw new IllegalStateException("checked before: " + block.hash(), malformed);
    }
  }

  @Override
  public void close() {
    var _ = tasks.shutdownNow();
  }
}
