package network.superblock.messages;

import static java.nio.charset.StandardCharsets.US_ASCII;

import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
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
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;

/**
 * Derives a record's key, so that records which must stay in order share a partition. The key is
 * text for Kafka's tools: a decimal chain id, an xT id in hex, or empty on a topic of one
 * partition.
 */
public final class RecordKey {

  private RecordKey() {}

  public static Bytes of(ProtocolMessage message) {
    return switch (message) {
      case Vote m -> of(m.from());
      case VoteWithdrawn m -> of(m.from());
      case PreCommitResponse m -> of(m.from());
      case L2Block m -> of(m.chain());
      case CandidateBlock m -> of(m.block().chain());
      case RewindReport m -> of(m.chain());
      case FinalityReport m -> of(m.chain());
      case BlockRequest m -> of(m.chain());
      case SequencerClaim m -> of(m.chain());
      case BlockVerdict m -> of(m.chain());
      case PreconfirmationRecord m -> of(m.chain());
      case XtRequest m -> of(m.id());
      case XtOffer m -> of(m.bundle().firstId());
      case XtCancellation m -> of(m.xt());
      case SlotRecord _, SuperblockStatus _, SettlementEvent _ -> Bytes.EMPTY;
    };
  }

  public static Bytes of(ChainId chain) {
    return ascii(chain.toString());
  }

  public static Bytes of(XtId xt) {
    return ascii(xt.toString());
  }

  private static Bytes ascii(String text) {
    return Bytes.of(text.getBytes(US_ASCII));
  }
}
