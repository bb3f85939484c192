package network.superblock.sequencer.building;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.block.Receipt;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.jsonrpc.ResponseTooLargeException;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.service.lifecycle.UnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * A block that was built and executed to test a bundle before a vote. It is traced only if the
 * reason for a transaction's failure is requested, because receipts contain no revert data.
 */
final class TrialBlock {

  private static final String NO_REASON =
      "a transaction fails, and the client gave no reason in time";

  private final ExecutionClient client;
  private final Payload payload;
  private final BooleanSupplier hasTime;
  private final List<Bytes> encodedReceipts;
  private final List<Receipt> receipts;
  private @Nullable List<CallSummary> summaries;

  private TrialBlock(
      ExecutionClient client, Payload payload, BooleanSupplier hasTime, List<Bytes> receipts) {
    this.client = client;
    this.payload = payload;
    this.hasTime = hasTime;
    this.encodedReceipts = receipts;
    this.receipts = receipts.stream().map(BlockBuilder::receipt).toList();
  }

  /**
   * Imports a built block. The client persists it, and imports no other block meanwhile.
   *
   * @param hasTime says whether one more execution of the block may start
   */
  static TrialBlock imported(ExecutionClient client, Payload payload, BooleanSupplier hasTime) {
    BlockBuilder.requireValid(client.execute(payload));
    return new TrialBlock(client, payload, hasTime, client.receipts(payload));
  }

  List<Bytes> encodedReceipts() {
    return encodedReceipts;
  }

  int size() {
    return receipts.size();
  }

  /** Returns the index of the block's first failed transaction in {@code [from, to)}. */
  OptionalInt firstFailed(int from, int to) {
    return IntStream.range(from, to).filter(i -> !receipts.get(i).succeeded()).findFirst();
  }

  /** Returns the gas used by each of the block's transactions in the index range. */
  List<Long> gasUsed(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> gasBefore(i + 1) - gasBefore(i)).toList();
  }

  private long gasBefore(int index) {
    return index == 0 ? 0 : receipts.get(index - 1).cumulativeGasUsed();
  }

  /** Returns the logs of the block's transactions with an index in {@code [from, to)}. */
  List<ContractLog> logs(int from, int to) {
    return receipts.subList(from, to).stream().flatMap(it -> it.logs().stream()).toList();
  }

  /** Returns the revert data of a failed transaction; empty if there is no trace. */
  Optional<Bytes> revertData(int index) {
    return summary(index).map(CallSummary::output);
  }

  /** Returns why a transaction has failed, as far as that is known. */
  VoteRefusal refusal(VoteRefusal.Cause cause, int index) {
    return summary(index)
        .map(it -> it.refusal(cause))
        .orElseGet(() -> new VoteRefusal(cause, NO_REASON));
  }

  private Optional<CallSummary> summary(int index) {
    if (summaries == null) {
      summaries = hasTime.getAsBoolean() ? trace() : List.of();
    }
    return index < summaries.size() ? Optional.of(summaries.get(index)) : Optional.empty();
  }

  private List<CallSummary> trace() {
    try {
      return client.trace(payload);
    } catch (ResponseTooLargeException | JsonRpcException | UnavailableException _) {
      // Continue without a trace, since the receipts already show which leg failed. Throwing here
      // would let a leg avoid blame by making the trace fail.
      return List.of();
    }
  }
}
