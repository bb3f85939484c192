package network.superblock.sequencer.calls;

import java.util.concurrent.locks.ReentrantLock;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.service.lifecycle.UnavailableException;

/**
 * A second execution client, which offloads users' calls from the client that builds blocks. Blocks
 * are copied to it from the first client, outside the block-building path.
 */
public final class SecondClient {

  /**
   * The most blocks that are copied to a lagging second execution client while a user's call waits.
   * {@link #catchUp} closes larger gaps.
   */
  private static final int BLOCKS_FOR_A_CALL = 8;

  private final ExecutionClient first;
  private final ExecutionClient second;
  private final ReentrantLock copying = new ReentrantLock(true);

  public SecondClient(ExecutionClient first, ExecutionClient second) {
    this.first = first;
    this.second = second;
  }

  /**
   * Syncs the secondary execution client up to the primary's head.
   *
   * @throws UnavailableException if a client does not respond, or the secondary rejects a block
   */
  public void catchUp() {
    var head = first.head();
    while (!Thread.currentThread().isInterrupted() && copyNext(head) > 0) {
      // Copy one block at a time, releasing the lock in between so that users' calls can run.
    }
  }

  /**
   * Syncs the secondary execution client to the primary's head and returns it, or throws if it is
   * far behind. A wallet that has seen a receipt must find its effects in the next {@code
   * eth_call}.
   */
  ExecutionClient atHead() {
    var head = first.head();
    for (var left = copyNext(head); left > 0; left = copyNext(head)) {
      if (left >= BLOCKS_FOR_A_CALL) {
        throw new UnavailableException("the second client is " + left + " blocks behind");
      }
    }
    return second;
  }

  /** Copies the next block to the secondary execution client, and returns its remaining lag. */
  private long copyNext(BlockHeader head) {
    copying.lock();
    try {
      var own = second.head();
      var last = head.number().value();
      var shared = lastShared(Math.min(own.number().value(), last));
      if (shared == last) {
        return 0;
      }
      var number = new BlockNumber(shared + 1);
      var block =
          first.payload(number).orElseThrow(() -> new UnavailableException("the head went back"));
      var status = second.adopt(block);
      if (!(status instanceof PayloadStatus.Valid)) {
        throw new UnavailableException(
            "the second client does not adopt block " + number + "; see its log");
      }
      return last - number.value();
    } finally {
      copying.unlock();
    }
  }

  /**
   * Finds the highest block up to {@code from} on which the primary and secondary execution clients
   * agree. They may differ after a reorg.
   */
  private long lastShared(long from) {
    if (isShared(from)) {
      return from;
    }
    if (!isShared(0)) {
      throw new UnavailableException("the second client has another genesis than the first");
    }
    var number = from - 1;
    while (!isShared(number)) {
      number--;
    }
    return number;
  }

  private boolean isShared(long height) {
    var number = new BlockNumber(height);
    return first.block(number).equals(second.block(number));
  }
}
