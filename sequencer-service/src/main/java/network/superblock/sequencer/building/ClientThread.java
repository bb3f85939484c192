package network.superblock.sequencer.building;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import network.superblock.protocol.sequencer.ClientAnswer;
import network.superblock.protocol.sequencer.ClientOrder;

/** Gives the execution client one order at a time. Of those that wait, only the newest counts. */
public final class ClientThread implements AutoCloseable {

  private final BlockBuilder builder;
  private final BiConsumer<Long, ClientAnswer> answered;
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          Thread.ofPlatform().daemon().name("execution-client").factory(),
          new ThreadPoolExecutor.DiscardOldestPolicy());

  /** Calls {@code answered} on its own thread, with each order's number and answer. */
  public ClientThread(BlockBuilder builder, BiConsumer<Long, ClientAnswer> answered) {
    this.builder = builder;
    this.answered = answered;
  }

  /** Takes an order in place of one that still waits. */
  public void give(long number, ClientOrder order) {
    thread.execute(() -> {
      answered.accept(number, builder.carryOut(order));
      builder.followUp(order);
    });
  }

  @Override
  public void close() {
    thread.getQueue().clear();
    thread.close();
  }
}
