package network.superblock.clients.execution;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/**
 * A request to trace a transaction for the first failed call of a contract function, even if the
 * failure was caught. It needs a JavaScript tracer, which takes about 20 ms to start.
 *
 * @param maxCalls the tracer gives up after this many inner calls
 * @param maxBytes the tracer gives up once those calls' inputs exceed this many bytes
 */
public record CallWatch(Address contract, Bytes selector, long maxCalls, long maxBytes) {

  /** The result of tracing a transaction for failed calls of one given function. */
  public sealed interface Result {}

  public record NoFailure() implements Result {}

  /**
   * A traced transaction made a failed call to the watched contract function.
   *
   * @param reason the execution client's error message
   * @param output the revert data
   */
  public record Failure(String reason, Bytes output) implements Result {}

  /** Tracing was aborted, because the transaction exceeded the limit on calls or on calldata. */
  public record OverLimit() implements Result {}
}
