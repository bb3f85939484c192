package network.superblock.clients.execution;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.superblock.contracts.Revert;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.message.vote.VoteRefusal;

/**
 * Sums up one transaction's execution. The client makes it without copying the input of any inner
 * call, so a transaction cannot blow it up beyond what it pays in gas.
 *
 * @param failure the client's words for why the transaction failed; empty if it succeeded
 * @param output its return data or revert data
 * @param gasUsed as in its receipt
 * @param callsBySelector counts the calls by the first four bytes of their input, whoever was
 *     called and whether or not they were reverted. It includes the transaction itself, and may
 *     leave out precompiles and shorter inputs
 * @param inputBytes the size of those calls' inputs in total
 */
public record CallSummary(
    Optional<String> failure,
    Bytes output,
    long gasUsed,
    Map<Bytes, Long> callsBySelector,
    long inputBytes) {

  public CallSummary {
    // A leg chooses the keys, and a HashMap stays fast when their hash codes collide.
    callsBySelector = Collections.unmodifiableMap(new HashMap<>(callsBySelector));
  }

  public boolean failed() {
    return failure.isPresent();
  }

  /** Says why the transaction has failed. */
  public VoteRefusal refusal(VoteRefusal.Cause cause) {
    return refusal(cause, failure.orElse(""), output);
  }

  /** Says why any call has failed. One that ran out of gas returns no data, so the client says. */
  public static VoteRefusal refusal(VoteRefusal.Cause cause, String clientsWords, Bytes output) {
    var words = output.isEmpty() ? clientsWords : Revert.of(output).text();
    return new VoteRefusal(cause, words).withRevertData(output);
  }

  public long calls() {
    return callsBySelector.values().stream().mapToLong(Long::longValue).sum();
  }

  public long callsOf(Bytes selector) {
    return callsBySelector.getOrDefault(selector, 0L);
  }
}
