package network.superblock.sequencer.proxy;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.superblock.sequencer.disk.RestartNoteFile;
import network.superblock.sequencer.proxy.ForkChoice.Job;
import network.superblock.sequencer.proxy.engine.EngineCall;
import network.superblock.sequencer.proxy.engine.EngineResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles getPayload in the mode {@code on} while no sequencer runs: at the start, and after a
 * failure. op-node gets the client's block if {@link EngineProxy#mayPass} allows it, and else waits
 * for the sequencer, however long that takes. See docs/spec/op-stack.md, "Restarts".
 */
final class StartingSequencer implements OpNodeHandler {

  private static final Logger log = LoggerFactory.getLogger(StartingSequencer.class);

  private final RestartNoteFile note;
  private final Predicate<EngineResponse> mayPass;
  private final CompletableFuture<OpNodeHandler> successor = new CompletableFuture<>();

  StartingSequencer(RestartNoteFile note, Predicate<EngineResponse> mayPass) {
    this.note = note;
    this.mayPass = mayPass;
  }

  void handOverTo(OpNodeHandler follower) {
    successor.complete(follower);
  }

  @Override
  public boolean guardsXts() {
    return true;
  }

  @Override
  public EngineResponse getPayload(
      EngineCall call, Optional<Job> job, Supplier<EngineResponse> forward)
      throws InterruptedException {
    var clients = forward.get();
    if (job.filter(Job::isClosed).isPresent()) {
      // Record on disk that a vote may be pending: a block derived from L1 may come from another
      // sequencer, which may have voted on top of it.
      note.change(it -> it.withOpen(true));
      return clients;
    }
    if (mayPass.test(clients)) {
      return clients;
    }
    // This process did not see the build start, and cannot tell whether it derives a block from L1.
    // Return an error so that op-node starts the build again.
    if (job.isEmpty()) {
      return EngineResponse.unknownPayload(call);
    }
    log.info(
        "op-node waits for a block, because an xT may be outstanding, or the client's block"
            + " uses the coordinator's key");
    try {
      return successor
          .get(EngineProxy.OP_NODE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .getPayload(call, job, forward);
    } catch (ExecutionException | TimeoutException _) {
      return EngineResponse.error(call, EngineResponse.SERVER_ERROR, "the sequencer is starting");
    }
  }
}
