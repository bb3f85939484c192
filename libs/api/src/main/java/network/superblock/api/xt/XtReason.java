package network.superblock.api.xt;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import org.jspecify.annotations.Nullable;

/**
 * Why an xT was aborted, deferred, reorged out, or committed but never executed on one rollup, or
 * why it would not commit.
 *
 * @param kind what happened, as a stable name for programs
 * @param summary the whole reason in one sentence, for people
 * @param chains the rollups that it is about, such as those that voted against the xT, disagreed or
 *     did not respond; absent if there are none
 * @param cause why the rollup voted against the xT; only with {@code VOTED_DOWN}. Later versions
 *     may add values
 * @param detail the rollup's error message, or the rule that its candidate block breaks; absent if
 *     there are none
 * @param transaction the transaction of that rollup's leg that caused the vote; absent if none is
 *     named
 * @param revertData up to the first 1,024 bytes that the transaction reverted with; absent if there
 *     are none
 * @param missingMessage the message that the leg asked for and did not get, with at most 256 bytes
 *     of its label; absent if none is named
 * @param missingTip how many more wei the leg must pay in tips, in total; only with the cause
 *     {@code TIPS_TOO_LOW}
 * @param blamed whether this xT kept its bundle from committing; only if the bundle was deferred
 * @param failedCall the innermost call that failed; only on a network that traces. An aborted xT
 *     has it once a trace has reproduced its failure
 * @param servedCalls the calls from other rollups that the failed leg serves; only if the leg has
 *     reverted without a reason in a simulation, and serves at most three
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record XtReason(
    Kind kind,
    String summary,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<ChainId> chains,
    @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL) @Nullable Cause cause,
    @Nullable String detail,
    @Nullable BlamedTransaction transaction,
    @Nullable Bytes revertData,
    @Nullable MailboxHeader missingMessage,
    @Nullable Wei missingTip,
    @Nullable Boolean blamed,
    @Nullable FailedCall failedCall,
    @Nullable List<ServedCall> servedCalls) {

  /** The category of an xT's failure. */
  public enum Kind {
    /** A rollup voted against the xT; {@code cause} says why. */
    VOTED_DOWN,
    /** Two of the xT's rollups disagree about the mailbox messages that they exchanged. */
    MAILBOX_MISMATCH,
    /** The mailbox roots of two of the xT's rollups disagree about earlier xTs. It is retried. */
    ROOTS_DIFFER,
    /** The rollups' votes, or the verdicts on their candidate blocks, timed out. */
    TIMEOUT,
    /** The block store rejected the candidate block that a rollup voted with. */
    CANDIDATE_REJECTED,
    /** The slot reached its cutoff for xTs before this xT was committed or aborted. */
    CUTOVER,
    /** The leader of slot-service changed before the xT was committed or aborted. */
    LEADER_CHANGED,
    /** The xT's superblock was rolled back on L1. */
    ROLLED_BACK,
    /** An OP rollup's reorg dropped the xT's block. The rollup will include the xT again. */
    REWOUND,
    /** An OP rollup could not include the committed xT again after a reorg. */
    BROKEN
  }

  /**
   * The transaction that caused a vote against an xT.
   *
   * @param index its position in the leg, from 0
   * @param hash absent if the transaction is not signed yet
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record BlamedTransaction(int index, @Nullable Hash32 hash) {}

  /**
   * The call in which an xT's failure began. Its texts may quote an untrusted contract.
   *
   * @param address the called account
   * @param contract the contract's name; absent if its code is unknown
   * @param function the function's name, or its selector if it is unknown
   * @param error the decoded error, for people
   * @param routeCall the call of a route that has led to it; absent outside a route
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record FailedCall(
      ChainId chainId,
      Address address,
      @Nullable String contract,
      String function,
      String error,
      @Nullable RouteCall routeCall) {}

  /**
   * One of the calls that the token bridge makes for a route on its destination.
   *
   * @param number its position from 1, counting the calls of reserves too
   * @param function the function's name, or its selector if it is unknown
   */
  public record RouteCall(int number, String function) {}

  /**
   * A call that another rollup makes in a leg.
   *
   * @param to the called account
   * @param selector the first bytes of its calldata, four at most
   */
  public record ServedCall(Address to, Bytes selector) {}

  public XtReason {
    chains = List.copyOf(chains);
  }

  /** Returns this reason with the call in which the failure began. */
  public XtReason with(FailedCall call) {
    return with(call, servedCalls);
  }

  /** Returns this reason with the calls that the failed leg serves. */
  public XtReason withServedCalls(List<ServedCall> calls) {
    return with(failedCall, calls.isEmpty() ? null : List.copyOf(calls));
  }

  private XtReason with(@Nullable FailedCall call, @Nullable List<ServedCall> served) {
    return new XtReason(
        kind,
        summary,
        chains,
        cause,
        detail,
        transaction,
        revertData,
        missingMessage,
        missingTip,
        blamed,
        call,
        served);
  }
}
