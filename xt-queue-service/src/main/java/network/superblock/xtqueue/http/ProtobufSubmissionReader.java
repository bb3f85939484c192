package network.superblock.xtqueue.http;

import com.google.protobuf.InvalidProtocolBufferException;
import java.math.BigInteger;
import java.util.Optional;
import network.superblock.api.xt.XtSubmission;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.messages.codec.XtDecoding;
import network.superblock.messages.v1.RollupV1;
import network.superblock.service.http.ProblemType;
import network.superblock.xtqueue.admission.XtValidator;

/**
 * A request in protobuf: the XTRequest whose hash is the xT's id. See docs/spec/messages.md,
 * "Messages".
 */
final class ProtobufSubmissionReader {

  // The request body limit allows for 128 KiB of transactions plus their protobuf overhead.
  private static final int MAX_BODY = 160 * 1024;

  private ProtobufSubmissionReader() {}

  /**
   * Decodes an xT from a protobuf HTTP request body.
   *
   * @throws network.superblock.service.http.ProblemException if it is not a canonically encoded
   *     XTRequest
   */
  static XtSubmission read(byte[] body) {
    if (body.length > MAX_BODY) {
      throw ProblemType.BODY_TOO_LARGE.exception(
          "The body has " + body.length + " bytes; the limit is " + MAX_BODY);
    }
    return switch (MessageCodec.decodeXtRequest(Bytes.of(body))) {
      case XtDecoding.Decoded decoded -> XtSubmission.of(decoded.request());
      case XtDecoding.Malformed malformed ->
          parseInvalidXt(body).orElseThrow(() -> malformed(malformed.reason()));
    };
  }

  /**
   * Leniently parses a protobuf request that failed strict decoding as an xT, so that the validator
   * can tell the user what is wrong with it.
   */
  private static Optional<XtSubmission> parseInvalidXt(byte[] body) {
    try {
      var legs =
          RollupV1.XTRequest.parseFrom(body).getTransactionsList().stream()
              .map(leg ->
                  new XtSubmission.SubmittedLeg(
                      chain(leg.getChainId().toByteArray()),
                      leg.getTransactionList().stream()
                          .map(raw -> Bytes.of(raw.toByteArray()))
                          .toList()))
              .toList();
      var submission = new XtSubmission(legs);
      return XtValidator.checkShape(submission).map(_ -> submission);
    } catch (InvalidProtocolBufferException | IllegalArgumentException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  private static ChainId chain(byte[] bigEndian) {
    return new ChainId(new BigInteger(1, bigEndian).longValueExact());
  }

  private static RuntimeException malformed(String reason) {
    return ProblemType.MALFORMED_BODY.exception("The body is not an XTRequest: " + reason);
  }
}
