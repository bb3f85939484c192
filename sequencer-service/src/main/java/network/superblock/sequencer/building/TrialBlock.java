package network.superblock.sequencer.building;

import java.util.List;
import java.util.function.BooleanSupplier;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.CallWatch;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.TracedTransaction;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.ContractLog;
import org.jspecify.annotations.Nullable;

/**
 * A trial's block, which the client has built. The client imports it only when somebody needs its
 * receipts or a trace: an import leaves the block on disk, and no other block is imported
 * meanwhile.
 */
final class TrialBlock {

  /** The next execution would not end before the block is due, or nobody waits for it any more. */
  static final class TooLateException extends RuntimeException {
    TooLateException() {
      super(null, null, false, false);
    }
  }

  private final ExecutionClient client;
  private final Payload payload;
  private final BooleanSupplier hasTime;
  private @Nullable List<Bytes> receipts;

  /** Asks {@code hasTime} before each further execution of the block. */
  TrialBlock(ExecutionClient client, Payload payload, BooleanSupplier hasTime) {
    this.client = client;
    this.payload = payload;
    this.hasTime = hasTime;
  }

  /** Returns the encoded receipts, and imports the block for them if that has not happened yet. */
  List<Bytes> receipts() {
    if (receipts == null) {
      requireTime();
      BlockBuilder.requireValid(client.execute(payload));
      receipts = client.receipts(payload);
    }
    return receipts;
  }

  TracedTransaction transaction(int index, CallSummary summary) {
    return new TracedTransaction() {
      @Override
      public CallSummary summary() {
        return summary;
      }

      @Override
      public List<ContractLog> logs() {
        return BlockBuilder.receipt(receipts().get(index)).logs();
      }

      @Override
      public CallWatch.Result watch(CallWatch watch) {
        var _ = receipts();
        requireTime();
        return client.watch(payload, index, watch);
      }
    };
  }

  private void requireTime() {
    if (!hasTime.getAsBoolean()) {
      throw new TooLateException();
    }
  }
}
