package network.superblock.sequencer.proxy;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import network.superblock.sequencer.proxy.ForkChoice.Job;

/**
 * Stands in for the sequencer while the service starts in the mode {@code on}. The next block may
 * owe an xT, so getPayload waits for the sequencer. All such calls together wait at most {@code
 * max-block-delay}; after that the chain goes on, and the sequencer puts the xT back later.
 */
final class StartingSequencer implements OpNodeFollower {

  private final Optional<Duration> longestHold;
  private final CompletableFuture<OpNodeFollower> successor = new CompletableFuture<>();

  StartingSequencer(Optional<Duration> longestHold) {
    this.longestHold = longestHold;
  }

  void handOverTo(OpNodeFollower follower) {
    successor.complete(follower);
  }

  @Override
  public EngineAnswer getPayload(EngineCall call, Optional<Job> job, Supplier<EngineAnswer> forward)
      throws InterruptedException {
    if (job.filter(Job::noTxPool).isPresent()) {
      return forward.get();
    }
    longestHold.ifPresent(hold -> {
      var _ = successor.completeOnTimeout(FORWARDING, hold.toMillis(), TimeUnit.MILLISECONDS);
    });
    try {
      return successor
          .get(EngineProxy.ABANDONED.toMillis(), TimeUnit.MILLISECONDS)
          .getPayload(call, job, forward);
    } catch (ExecutionException | TimeoutException _) {
      return EngineAnswer.error(call, EngineAnswer.SERVER_ERROR, "the sequencer is starting");
    }
  }
}
