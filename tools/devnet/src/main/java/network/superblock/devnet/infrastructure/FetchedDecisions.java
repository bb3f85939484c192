package network.superblock.devnet.infrastructure;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.regex.Pattern;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.Decoding;
import network.superblock.messages.MessageCodec;
import network.superblock.protocol.message.Decision;
import network.superblock.protocol.message.SlotRecord.Decided;

/** Looks for the publisher's decisions in the bytes that Kafka sends to a reader. */
final class FetchedDecisions {

  /** A record's value has two fields. The first is the sender: a tag, a length and this name. */
  private static final Pattern VALUE = Pattern.compile("\n.slot-service/", Pattern.DOTALL);

  private FetchedDecisions() {}

  /** Says whether the bytes hold a decision after which its xTs do not run again. */
  static boolean holdFinalOne(byte[] fetched) {
    return VALUE
        .matcher(new String(fetched, ISO_8859_1))
        .results()
        .anyMatch(value -> isFinal(Arrays.copyOfRange(fetched, value.start(), fetched.length)));
  }

  private static boolean isFinal(byte[] fromValueOn) {
    var fields = CodedInputStream.newInstance(fromValueOn);
    try {
      fields.skipField(fields.readTag());
      fields.skipField(fields.readTag());
    } catch (IOException _) {
      return false;
    }
    var value = Bytes.of(Arrays.copyOf(fromValueOn, fields.getTotalBytesRead()));
    return MessageCodec.decode(value) instanceof Decoding.Decoded decoded
        && decoded.message() instanceof Decided decided
        && !decided.putsOff()
        && !(decided.decision() instanceof Decision.Abort(var why, _) && why.mayRunAgain());
  }
}
