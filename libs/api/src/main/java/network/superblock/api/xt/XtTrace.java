package network.superblock.api.xt;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import org.jspecify.annotations.Nullable;

/**
 * The calls of an xT as one tree, with each cross-rollup call nested where it was made. Its texts
 * are for people, and may quote untrusted contracts. See docs/apps/testing.md.
 *
 * @param simulated whether the xT ran on the rollups' latest blocks; false for the calls that a
 *     committed xT really made
 * @param calls the xT's transactions, without those that only serve calls from other rollups
 * @param reason why the simulated xT would not commit; absent if it would
 * @param truncated whether calls are missing because the trace has reached a size limit
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record XtTrace(
    boolean simulated, List<TracedCall> calls, @Nullable XtReason reason, boolean truncated) {

  /** How a call ended. */
  public enum Outcome {
    RETURNED,
    REVERTED,
    /** The call stopped because a message from another rollup did not arrive. */
    WAITING,
    /** The called address has no code. */
    NO_CODE
  }

  /**
   * One call, and what happened in it.
   *
   * @param type the opcode, such as CALL, STATICCALL, DELEGATECALL or CREATE; EXTCODESIZE for a
   *     call that Solidity did not make because the address has no code
   * @param address the called or created account
   * @param contract the contract's name; absent if its code is unknown
   * @param function the function's name, or its selector if it is unknown
   * @param arguments the decoded arguments, or their first bytes in hex
   * @param value the ether sent, in wei; absent if there is none
   * @param result the decoded return values or error
   * @param steps the inner calls and the events, in order
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record TracedCall(
      ChainId chainId,
      String type,
      Address address,
      @Nullable String contract,
      String function,
      String arguments,
      @Nullable Wei value,
      long gasUsed,
      Outcome outcome,
      String result,
      List<Step> steps) {}

  /**
   * An inner call or an event. Exactly one of the two is present.
   *
   * @param event the decoded event, such as {@code Sold(count: 3)}
   * @param internal true if it is only the bookkeeping of the network's own contracts; an internal
   *     call may contain steps that are not
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Step(
      @Nullable TracedCall call, @Nullable String event, @Nullable Boolean internal) {}
}
