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
import network.superblock.protocol.message.SlotRecord.PreCommit;
import network.superblock.protocol.message.vote.Decision;

/** Finds the publisher's commit and abort decisions in the raw bytes of Kafka's network traffic. */
final class FetchedDecisions {

  /**
   * The start of slot-service's sender id, used to find that service's records in raw Kafka bytes.
   */
  private static final String SENDER = "slot-service/";

  /** Matches the Kafka headers that follow a decision record's value in a raw fetch response. */
  private static final Pattern AFTER_VALUE =
      Pattern.compile(
          "..%s.(%s|%s)"
              .formatted(
                  EnvelopeHeader.MESSAGE_TYPE.key(),
                  MessageType.DECIDED.wireName(),
                  MessageType.REQUEST_SEAL.wireName()),
          Pattern.DOTALL);

  private FetchedDecisions() {}

  /** Returns true if a raw Kafka fetch response holds a pre-commit or a final decision. */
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
        && switch (decoded.message()) {
          case PreCommit _ -> true;
          case Decided decided ->
              !decided.defersXts()
                  && !(decided.decision() instanceof Decision.Abort(var why, _)
                      && why.mayRunAgain());
          default -> false;
        };
  }
}
