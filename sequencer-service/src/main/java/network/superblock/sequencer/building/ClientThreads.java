package network.superblock.sequencer.building;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import network.superblock.sequencer.domain.client.ClientAnswer;
import network.superblock.sequencer.domain.client.ClientCommand;

/**
 * Gives the execution client its commands. Trials have two threads of their own, so neither a block
 * nor the next trial waits for a slow one. Of the commands that wait for a thread, only the newest
 * counts.
 */
public final class ClientThreads implements AutoCloseable {

  private final BlockBuilder builder;
  private final TrialRunner runner;
  private final BiConsumer<Long, ClientAnswer> answered;
  private final ThreadPoolExecutor blocks = threads(1, "execution-client");
  private final ThreadPoolExecutor trials;
  private volatile long newest;

  /**
   * Makes the threads, which call {@code answered} with each command's number and answer.
   *
   * @param isConcurrent false for a client that holds only one block at a time, as anvil does
   */
  public ClientThreads(
      BlockBuilder builder,
      TrialRunner runner,
      boolean isConcurrent,
      BiConsumer<Long, ClientAnswer> answered) {
    this.builder = builder;
    this.runner = runner;
    this.answered = answered;
    this.trials = isConcurrent ? threads(2, "execution-client-trials") : blocks;
  }

  /** Takes a command in place of all earlier ones. Call it from one thread only. */
  public void give(long number, ClientCommand command) {
    newest = number;
    if (command instanceof ClientCommand.Build trial && trial.isTrial()) {
      trials.execute(() -> {
        var answer = runner.run(trial, () -> newest == number);
        if (newest == number) {
          answered.accept(number, answer);
        }
        builder.followUp(command);
      });
    } else {
      blocks.execute(() -> {
        answered.accept(number, builder.carryOut(command));
        builder.followUp(command);
      });
    }
  }

  @Override
  public void close() {
    newest = -1;
    blocks.getQueue().clear();
    trials.getQueue().clear();
    blocks.close();
    trials.close();
  }

  private static ThreadPoolExecutor threads(int count, String name) {
    return new ThreadPoolExecutor(
        count,
        count,
        0,
        TimeUnit.SECONDS,
        new ArrayBlockingQueue<>(1),
        Thread.ofPlatform().daemon().name(name).factory(),
        new ThreadPoolExecutor.DiscardOldestPolicy());
  }
}
