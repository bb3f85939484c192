package network.superblock.blockstore.execution;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import network.superblock.blockstore.postgres.BlockArchive;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.protocol.block.ChainInput;
import network.superblock.protocol.block.ChainInput.FoundInvalid;
import network.superblock.protocol.block.ChainInput.FoundValid;
import network.superblock.protocol.message.L2Block;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A rollup's second execution client. Its calls run in order on its own thread, so an outage does
 * not hold up other rollups.
 */
final class VerifyingClient implements AutoCloseable {

  private record Question(L2Block block, Consumer<ChainInput> answer) {}

  private static final Logger log = LoggerFactory.getLogger(VerifyingClient.class);

  private final ChainId chain;
  private final ExecutionClient client;
  private final BlockArchive archive;
  private final ExecutorService tasks;
  private volatile Optional<String> trouble = Optional.empty();
  private volatile boolean hasAnswered;

  /** The judge waits for one answer only, and each rewind makes it ask anew. */
  private final AtomicReference<Question> newest = new AtomicReference<>();

  VerifyingClient(ChainId chain, ExecutionClient client, BlockArchive archive) {
    this.chain = chain;
    this.client = client;
    this.archive = archive;
    this.tasks =
        Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("verifying-client-" + chain).factory());
  }

  /** Returns why the client does not answer, if it does not. */
  Optional<String> trouble() {
    return trouble;
  }

  boolean hasAnswered() {
    return hasAnswered;
  }

  /** Replaces a question that still waits, so a rollup cannot fill the queue with blocks. */
  void execute(L2Block block, Consumer<ChainInput> answer) {
    if (newest.getAndSet(new Question(block, answer)) == null) {
      tasks.execute(() -> execute(requireNonNull(newest.getAndSet(null))));
    }
  }

  private void execute(Question question) {
    var hash = question.block().hash();
    untilAnswered(question.block(), client::execute)
        .<ChainInput>map(status ->
            status instanceof PayloadStatus.Invalid(var reason)
                ? new FoundInvalid(hash, reason)
                : new FoundValid(hash))
        .ifPresent(question.answer());
  }

  void adopt(L2Block block) {
    tasks.execute(() -> {
      if (untilAnswered(block, client::adopt).orElse(null) instanceof PayloadStatus.Invalid bad) {
        log.error("chain {}: the client refuses block {}: {}", chain, block.hash(), bad.reason());
      }
    });
  }

  /** Repeats a call until the client answers; empty if the client was closed first. */
  private Optional<PayloadStatus> untilAnswered(
      L2Block block, Function<Payload, PayloadStatus> question) {
    try {
      return Optional.of(
          BackOff.DEFAULT.retry(
              "the verifying client of chain " + chain,
              _ -> !tasks.isShutdown(),
              () -> ask(block, question)));
    } catch (InterruptedException | RuntimeException _) {
      // Only closing ends the attempts.
      return Optional.empty();
    }
  }

  private PayloadStatus ask(L2Block block, Function<Payload, PayloadStatus> question) {
    try {
      var status = question.apply(payload(block));
      if (status instanceof PayloadStatus.Syncing(var remedy)) {
        trouble = Optional.of(remedy);
        giveParentsOf(block);
        throw new UnavailableException(remedy);
      }
      trouble = Optional.empty();
      hasAnswered = true;
      return status;
    } catch (RuntimeException e) {
      trouble = Optional.of(Failures.describe(e));
      throw e;
    }
  }

  /** A client that lost its last blocks, or is new, gets them from the store, oldest first. */
  private void giveParentsOf(L2Block block) {
    var missing = new ArrayDeque<L2Block>();
    var parent = parentOf(block);
    while (parent.isPresent() && !tasks.isShutdown()) {
      missing.push(parent.get());
      if (!(client.execute(payload(parent.get())) instanceof PayloadStatus.Syncing)) {
        break;
      }
      parent = parentOf(parent.get());
    }
    for (var each : missing) {
      var _ = client.execute(payload(each));
    }
  }

  private Optional<L2Block> parentOf(L2Block block) {
    return archive.find(chain, block.parentHash());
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
