package network.superblock.messages.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.util.Arrays;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.MessageType;
import network.superblock.messages.Sender;
import network.superblock.messages.v1.RollupV1;
import network.superblock.messages.v1.RollupV1.Message;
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

/**
 * Converts protocol messages to and from Kafka record values. Decoding is strict and bounded, and
 * yields only valid protocol values. See docs/spec/messages.md, "Messages".
 *
 * <p>An {@link L2Block} is written zstd-compressed, and read with or without compression.
 * Human-readable text is truncated to 256 bytes on encoding. Unknown fields are skipped, except in
 * an XTRequest, whose id would not cover them.
 */
public final class MessageCodec {

  private MessageCodec() {}

  /**
   * Encodes a message as a Kafka record value.
   *
   * @throws IllegalArgumentException if the message has no wire form: a mailbox label that is not
   *     UTF-8, a block message over 24 MiB
   */
  public static Bytes encode(Sender sender, ProtocolMessage message) {
    var plain = toWire(message).setSenderId(sender.id()).build().toByteArray();
    return Bytes.of(
        MessageType.of(message) == MessageType.L2_BLOCK ? BlockCompression.compress(plain) : plain);
  }

  /**
   * Reads a record's value as a message, or says why it is malformed. It never throws, whatever the
   * bytes.
   */
  public static Decoding decode(Bytes value) {
    try {
      var bytes = value.toArray();
      var compressed = BlockCompression.isCompressed(bytes);
      var message = parse(compressed ? BlockCompression.decompress(bytes) : bytes);
      if (compressed && !message.hasL2Block()) {
        return new Decoding.Malformed("only a block may be compressed");
      }
      return new Decoding.Decoded(Sender.parse(message.getSenderId()), fromWire(message));
    } catch (InvalidProtocolBufferException e) {
      return new Decoding.Malformed("not protobuf: " + e.getMessage());
    } catch (IOException | IllegalArgumentException e) {
      return new Decoding.Malformed(String.valueOf(e.getMessage()));
    }
  }

  /** Returns an xT's canonical protobuf encoding, whose SHA-256 is the xT's id. */
  public static Bytes encodeXtRequest(XtRequest request) {
    return Bytes.of(XtCodec.toWire(request).toByteArray());
  }

  /** Decodes a user's XTRequest, accepting only the canonical encoding. Never throws. */
  public static XtDecoding decodeXtRequest(Bytes value) {
    try {
      var bytes = value.toArray();
      FieldCounter.require(bytes, RollupV1.XTRequest.getDescriptor());
      var message = RollupV1.XTRequest.parseFrom(bytes);
      if (!Arrays.equals(message.toByteArray(), bytes)) {
        return new XtDecoding.Malformed("not in canonical form");
      }
      return new XtDecoding.Decoded(XtCodec.fromWire(message));
    } catch (InvalidProtocolBufferException e) {
      return new XtDecoding.Malformed("not protobuf: " + e.getMessage());
    } catch (IOException | IllegalArgumentException e) {
      return new XtDecoding.Malformed(String.valueOf(e.getMessage()));
    }
  }

  private static Message parse(byte[] bytes) throws IOException {
    FieldCounter.require(bytes, Message.getDescriptor());
    return Message.parseFrom(bytes);
  }

  private static Message.Builder toWire(ProtocolMessage message) {
    var out = Message.newBuilder();
    return switch (message) {
      case XtRequest m -> out.setXtRequest(XtCodec.toWire(m));
      case Vote m -> out.setVote(InstanceCodec.toWire(m));
      case Decided m -> out.setDecided(InstanceCodec.toWire(m));
      case StartSlot m -> out.setStartSlot(SlotCodec.toWire(m));
      case RequestSeal m -> out.setRequestSeal(SlotCodec.toWire(m));
      case SlotRecord.PreCommit m -> out.setRequestSeal(SlotCodec.toWire(m));
      case PreCommitResponse m -> out.setPreCommitResponse(TerminationCodec.toWire(m));
      case RollBackAndStartSlot m -> out.setRollBackAndStartSlot(SlotCodec.toWire(m));
      case L2Block m -> out.setL2Block(BlockCodec.toWire(m));
      case CandidateBlock m -> out.setL2Block(BlockCodec.toWire(m));
      case StartSc m -> out.setStartSc(BundleCodec.toWire(m));
      case BlockRequest m -> out.setL2BlockRequest(BlockCodec.toWire(m));
      case LeaderClaim m -> out.setLeaderClaim(SlotCodec.toWire(m));
      case SlotClosed m -> out.setSlotClosed(SlotCodec.toWire(m));
      case XtOffer m -> out.setXtOffer(BundleCodec.toWire(m));
      case XtCancellation m -> out.setXtCancellation(XtCodec.toWire(m));
      case BlockVerdict m -> out.setBlockVerdict(BlockCodec.toWire(m));
      case SuperblockStatus m -> out.setSuperblockStatus(SettlementCodec.toWire(m));
      case SettlementEvent m -> out.setSettlementEvent(SettlementCodec.toWire(m));
      case PreconfirmationRecord.Commitment m -> out.setPreconfCommitment(PreconfCodec.toWire(m));
      case PreconfirmationRecord.TxList m -> out.setPreconfTxlist(PreconfCodec.toWire(m));
      case VoteWithdrawn m -> out.setVoteWithdrawn(InstanceCodec.toWire(m));
      case RewindReport m -> out.setRewindReport(RewindCodec.toWire(m));
      case FinalityReport m -> out.setFinalityReport(RewindCodec.toWire(m));
      case VoteReleased m -> out.setVoteReleased(InstanceCodec.toWire(m));
      case SequencerClaim m -> out.setSequencerClaim(SlotCodec.toWire(m));
      case XtsOverdue m -> out.setXtsOverdue(InstanceCodec.toWire(m));
    };
  }

  private static ProtocolMessage fromWire(Message in) {
    return switch (in.getPayloadCase()) {
      case XT_REQUEST -> XtCodec.fromWire(in.getXtRequest());
      case VOTE -> InstanceCodec.fromWire(in.getVote());
      case DECIDED -> InstanceCodec.fromWire(in.getDecided());
      case START_SLOT -> SlotCodec.fromWire(in.getStartSlot());
      case REQUEST_SEAL -> SlotCodec.fromWire(in.getRequestSeal());
      case ROLL_BACK_AND_START_SLOT -> SlotCodec.fromWire(in.getRollBackAndStartSlot());
      case L2_BLOCK -> BlockCodec.fromWire(in.getL2Block());
      case START_SC -> BundleCodec.fromWire(in.getStartSc());
      case L2_BLOCK_REQUEST -> BlockCodec.fromWire(in.getL2BlockRequest());
      case LEADER_CLAIM -> SlotCodec.fromWire(in.getLeaderClaim());
      case SLOT_CLOSED -> SlotCodec.fromWire(in.getSlotClosed());
      case XT_OFFER -> BundleCodec.fromWire(in.getXtOffer());
      case XT_CANCELLATION -> XtCodec.fromWire(in.getXtCancellation());
      case BLOCK_VERDICT -> BlockCodec.fromWire(in.getBlockVerdict());
      case SUPERBLOCK_STATUS -> SettlementCodec.fromWire(in.getSuperblockStatus());
      case SETTLEMENT_EVENT -> SettlementCodec.fromWire(in.getSettlementEvent());
      case PRECONF_COMMITMENT -> PreconfCodec.fromWire(in.getPreconfCommitment());
      case PRECONF_TXLIST -> PreconfCodec.fromWire(in.getPreconfTxlist());
      case VOTE_WITHDRAWN -> InstanceCodec.fromWire(in.getVoteWithdrawn());
      case VOTE_RELEASED -> InstanceCodec.fromWire(in.getVoteReleased());
      case SEQUENCER_CLAIM -> SlotCodec.fromWire(in.getSequencerClaim());
      case XTS_OVERDUE -> InstanceCodec.fromWire(in.getXtsOverdue());
      case REWIND_REPORT -> RewindCodec.fromWire(in.getRewindReport());
      case FINALITY_REPORT -> RewindCodec.fromWire(in.getFinalityReport());
      case PRE_COMMIT_RESPONSE -> TerminationCodec.fromWire(in.getPreCommitResponse());
      case PAYLOAD_NOT_SET -> throw new IllegalArgumentException("payload is of no known kind");
    };
  }
}
