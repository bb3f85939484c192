package network.superblock.messages.envelope;

import java.util.Optional;
import java.util.regex.Pattern;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.signature.Signature;
import network.superblock.messages.MessageType;
import network.superblock.messages.Sender;
import network.superblock.protocol.StoredFormat;
import network.superblock.protocol.Term;

/** The parsed headers of a signed Kafka record. Each must occur once and be canonical. */
record ParsedEnvelope(
    String typeName,
    Sender sender,
    Address keyId,
    Signature signature,
    Term term,
    Optional<StoredFormat> format) {

  private static final Pattern ADDRESS = Pattern.compile("0x[0-9a-f]{40}");
  private static final Pattern SIGNATURE = Pattern.compile("[0-9a-f]{128}");
  private static final Pattern TERM = Pattern.compile("0|[1-9][0-9]{0,18}");
  private static final Pattern ANY = Pattern.compile("[ -~]{1,128}");

  /** Parses a Kafka record's headers. Throws {@link IllegalArgumentException} if one is invalid. */
  static ParsedEnvelope of(SignedRecord from) {
    var envelope =
        new ParsedEnvelope(
            text(from, EnvelopeHeader.MESSAGE_TYPE, ANY),
            Sender.parse(text(from, EnvelopeHeader.SENDER, ANY)),
            Address.fromHex(text(from, EnvelopeHeader.KEY_ID, ADDRESS)),
            new Signature(Bytes.fromHex(text(from, EnvelopeHeader.SIGNATURE, SIGNATURE))),
            new Term(Long.parseLong(text(from, EnvelopeHeader.TERM, TERM))),
            from.header(EnvelopeHeader.FORMAT).map(StoredFormat::parse));
    // A newer format may have message types that this release does not know.
    if (envelope.formatRefusal().isEmpty() && MessageType.named(envelope.typeName).isEmpty()) {
      throw bad(EnvelopeHeader.MESSAGE_TYPE);
    }
    return envelope;
  }

  /** Explains why this release cannot read the record's format; empty if it can. */
  Optional<String> formatRefusal() {
    return format.flatMap(mark -> mark.refusal("the record of " + sender));
  }

  /** Returns the message type of a record whose format this release can read. */
  MessageType type() {
    return MessageType.named(typeName).orElseThrow();
  }

  private static String text(SignedRecord from, EnvelopeHeader name, Pattern form) {
    return from.header(name)
        .filter(text -> form.matcher(text).matches())
        .orElseThrow(() -> bad(name));
  }

  private static IllegalArgumentException bad(EnvelopeHeader name) {
    return new IllegalArgumentException(name.key() + " is missing, repeated or malformed");
  }
}
