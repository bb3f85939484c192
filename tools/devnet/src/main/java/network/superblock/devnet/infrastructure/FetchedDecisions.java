package network.superblock.devnet.infrastructure;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import java.util.regex.Pattern;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.MessageType;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.messages.envelope.EnvelopeHeader;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.vote.Decision;

/** Scans raw Kafka fetch responses for the publisher's commit and abort decisions. */
final class FetchedDecisions {

  /** A record's value begins with a protobuf tag, a length and this sender prefix. */
  private static final String SENDER = "slot-service/";

  /** Matches the bytes after a decision's value: the header count and the message type header. */
  private static final Pattern AFTER_VALUE =
      Pattern.compile(
          ".." + EnvelopeHeader.MESSAGE_TYPE.key() + "." + MessageType.DECIDED.wireName(),
          Pattern.DOTALL);

  private FetchedDecisions() {}

  /** Returns true if the bytes contain a final decision, whose xTs will not be retried. */
  static boolean containsFinalDecision(byte[] fetched) {
    var text = new String(fetched, ISO_8859_1);
    return AFTER_VALUE
        .matcher(text)
        .results()
        .anyMatch(end -> {
          var start = text.lastIndexOf(SENDER, end.start()) - 2;
          return start >= 0 && isFinal(Bytes.of(Arrays.copyOfRange(fetched, start, end.start())));
        });
  }

  private static boolean isFinal(Bytes value) {
    return MessageCodec.decode(value) instanceof Decoding.Decoded decoded
        && decoded.message() instanceof Decided decided
        && !decided.defersXts()
        && !(decided.decision() instanceof Decision.Abort(var why, _) && why.mayRunAgain());
  }
}
