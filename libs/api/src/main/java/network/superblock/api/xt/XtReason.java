package network.superblock.api.xt;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import org.jspecify.annotations.Nullable;

/**
 * Why an xT was aborted or queued again.
 *
 * @param summary the whole reason in one sentence, for people
 * @param chains the rollups that it is about: those that voted against it, disagreed or were silent
 * @param cause of a vote against it; a client reads one that it does not know as null
 * @param detail the voter's own words, or the rule that a candidate block breaks
 * @param transaction the transaction of that rollup's leg that caused the vote
 * @param revertData the start of what that transaction reverted with
 * @param missingMessage the message that the leg asked for and did not get
 * @param missingTip how many more wei the leg must pay in tips, in total
 * @param blamed only if its bundle was put off: whether this xT caused that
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
    @Nullable Boolean blamed) {

  /** The names are part of the API. */
  public enum Kind {
    VOTED_DOWN,
    MAILBOX_MISMATCH,
    /** Two of its rollups disagree about their earlier xTs. It runs again. */
    ROOTS_DIFFER,
    TIMEOUT,
    CANDIDATE_REJECTED,
    CUTOVER,
    LEADER_CHANGED,
    /** The superblock that held it was rolled back on L1. */
    ROLLED_BACK,
    /** A rewind of an OP rollup has dropped its block. The rollup puts it back. */
    REWOUND,
    /** An OP rollup could not put it back. */
    BROKEN
  }

  /**
   * Names a transaction by its place in the leg, from 0.
   *
   * @param hash absent if the transaction is not signed yet
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record BlamedTransaction(int index, @Nullable Hash32 hash) {}

  public XtReason {
    chains = List.copyOf(chains);
  }
}
