package network.superblock.sequencer.building;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse;

/**
 * Runs commands on the execution client. Trial builds have two dedicated threads, so a slow trial
 * delays neither a block nor the next trial. Only the newest queued command is kept.
 */
public final class ClientThreads implements AutoCloseable {

  private final BlockBuilder builder;
  private final JournaledCommands commands;
  private final TrialRunner runner;
  private final BiConsumer<Long, CommandResponse> onResponse;
  private final ThreadPoolExecutor blocks = threads(1, "execution-client");
  private final ThreadPoolExecutor trials;
  private volatile long newest;

  /**
   * Creates the threads that call the execution client. They pass each command's number and
   * response to {@code onResponse}.
   *
   * @param isConcurrent false for a client that holds only one block at a time, such as anvil
   */
  public ClientThreads(
      BlockBuilder builder,
      JournaledCommands commands,
      TrialRunner runner,
      boolean isConcurrent,
      BiConsumer<Long, CommandResponse> onResponse) {
    this.builder = builder;
    this.commands = commands;
    this.runner = runner;
    this.onResponse = onResponse;
    this.trials = isConcurrent ? threads(2, "execution-client-trials") : blocks;
  }

  /** Submits an execution client command, superseding earlier ones. Call from one thread only. */
  public void submit(long number, ClientCommand command) {
    newest = number;
    if (command instanceof ClientCommand.Build trial && trial.isTrial()) {
      trials.execute(() -> {
        var response = runner.run(trial, () -> newest == number);
        if (newest == number) {
          onResponse.accept(number, response);
        }
        builder.followUp(command);
      });
    } else {
      blocks.execute(() -> {
        onResponse.accept(number, commands.run(command));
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
