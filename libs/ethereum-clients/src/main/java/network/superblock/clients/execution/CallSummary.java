package network.superblock.clients.execution;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.superblock.contracts.Revert;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.message.vote.VoteRefusal;

/**
 * Summarizes one transaction's execution. The client traces it without copying the input of inner
 * calls, so its size is bounded by the gas paid.
 *
 * @param failure the client's error message; empty if the transaction succeeded
 * @param output its return data or revert data
 * @param gasUsed as in its receipt
 * @param callsBySelector counts the calls by selector, for all targets and including reverted
 *     calls. It includes the transaction itself, and may omit precompiles and inputs under four
 *     bytes
 * @param inputBytes the total size of those calls' inputs
 */
public record CallSummary(
    Optional<String> failure,
    Bytes output,
    long gasUsed,
    Map<Bytes, Long> callsBySelector,
    long inputBytes) {

  public CallSummary {
    // Copy into a HashMap, which stays fast if an attacker picks selectors whose hashes collide.
    callsBySelector = Collections.unmodifiableMap(new HashMap<>(callsBySelector));
  }

  public boolean failed() {
    return failure.isPresent();
  }

  /** Converts the transaction's failure to the reason for an abort vote. */
  public VoteRefusal refusal(VoteRefusal.Cause cause) {
    return refusal(cause, failure.orElse(""), output);
  }

  /**
   * Builds an abort reason from revert data, or from the client's error if there is none (out of
   * gas).
   */
  public static VoteRefusal refusal(VoteRefusal.Cause cause, String clientError, Bytes output) {
    var reason = output.isEmpty() ? clientError : Revert.of(output).text();
    return new VoteRefusal(cause, reason).withRevertData(output);
  }

  public long calls() {
    return callsBySelector.values().stream().mapToLong(Long::longValue).sum();
  }

  public long callsOf(Bytes selector) {
    return callsBySelector.getOrDefault(selector, 0L);
  }
}
