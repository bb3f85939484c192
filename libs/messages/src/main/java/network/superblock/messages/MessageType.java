package network.superblock.messages;

import static java.util.stream.Collectors.toUnmodifiableMap;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.FinalityReport;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.PreconfirmationRecord;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;

/** The message types, one per case of the protobuf {@code Message}'s oneof. */
public enum MessageType {
  XT_REQUEST("xt_request"),
  VOTE("vote"),
  DECIDED("decided"),
  START_SLOT("start_slot"),
  REQUEST_SEAL("request_seal"),
  ROLL_BACK_AND_START_SLOT("roll_back_and_start_slot"),
  L2_BLOCK("l2_block"),
  START_SC("start_sc"),
  L2_BLOCK_REQUEST("l2_block_request"),
  LEADER_CLAIM("leader_claim"),
  SLOT_CLOSED("slot_closed"),
  XT_OFFER("xt_offer"),
  XT_CANCELLATION("xt_cancellation"),
  BLOCK_VERDICT("block_verdict"),
  SUPERBLOCK_STATUS("superblock_status"),
  SETTLEMENT_EVENT("settlement_event"),
  PRECONF_COMMITMENT("preconf_commitment"),
  PRECONF_TXLIST("preconf_txlist"),
  VOTE_WITHDRAWN("vote_withdrawn"),
  VOTE_RELEASED("vote_released"),
  SEQUENCER_CLAIM("sequencer_claim"),
  XTS_OVERDUE("xts_overdue"),
  REWIND_REPORT("rewind_report"),
  FINALITY_REPORT("finality_report"),
  PRE_COMMIT_RESPONSE("pre_commit_response");

  private static final Map<String, MessageType> BY_NAME =
      Arrays.stream(values()).collect(toUnmodifiableMap(MessageType::wireName, type -> type));

  private final String wireName;

  MessageType(String wireName) {
    this.wireName = wireName;
  }

  /** Returns the oneof field's name in the .proto file, which the Kafka record header carries. */
  public String wireName() {
    return wireName;
  }

  public static Optional<MessageType> named(String wireName) {
    return Optional.ofNullable(BY_NAME.get(wireName));
  }

  public static MessageType of(ProtocolMessage message) {
    return switch (message) {
      case XtRequest _ -> XT_REQUEST;
      case Vote _ -> VOTE;
      case Decided _ -> DECIDED;
      case StartSlot _ -> START_SLOT;
      case RequestSeal _, SlotRecord.PreCommit _ -> REQUEST_SEAL;
      case PreCommitResponse _ -> PRE_COMMIT_RESPONSE;
      case RollBackAndStartSlot _ -> ROLL_BACK_AND_START_SLOT;
      case L2Block _, CandidateBlock _ -> L2_BLOCK;
      case StartSc _ -> START_SC;
      case BlockRequest _ -> L2_BLOCK_REQUEST;
      case LeaderClaim _ -> LEADER_CLAIM;
      case SlotClosed _ -> SLOT_CLOSED;
      case XtOffer _ -> XT_OFFER;
      case XtCancellation _ -> XT_CANCELLATION;
      case BlockVerdict _ -> BLOCK_VERDICT;
      case SuperblockStatus _ -> SUPERBLOCK_STATUS;
      case SettlementEvent _ -> SETTLEMENT_EVENT;
      case PreconfirmationRecord.Commitment _ -> PRECONF_COMMITMENT;
      case PreconfirmationRecord.TxList _ -> PRECONF_TXLIST;
      case VoteWithdrawn _ -> VOTE_WITHDRAWN;
      case RewindReport _ -> REWIND_REPORT;
      case FinalityReport _ -> FINALITY_REPORT;
      case VoteReleased _ -> VOTE_RELEASED;
      case SequencerClaim _ -> SEQUENCER_CLAIM;
      case XtsOverdue _ -> XTS_OVERDUE;
    };
  }
}
