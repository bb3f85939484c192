package network.superblock.service.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.Signature;
import network.superblock.ethereum.signature.Signer;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.protocol.NetworkId;

/**
 * Proves to a sequencer that a call comes from the queue. The queue signs it with its registered
 * key, so they need no shared secret. The signature covers the network and the chain, so a
 * sequencer cannot use the token at another one. See docs/spec/queue.md, "Planning on a sequencer".
 *
 * @param replica the name of the queue's replica
 * @param issuedAt in seconds since 1970
 */
public record QueueToken(
    SimulationPurpose purpose, String replica, long issuedAt, Signature signature) {

  public static final String HEADER = "Superblock-Queue-Token";

  /** The HTTP header that tells a sequencer for which user the queue requests a simulation. */
  public static final String USER_HEADER = "Superblock-User";

  /** How often the queue renews the token that authenticates it to a sequencer. */
  public static final Duration RENEWAL = Duration.ofMinutes(1);

  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(2);
  private static final Duration VALIDITY = RENEWAL.plus(CLOCK_TOLERANCE);

  private static final Pattern FORM =
      Pattern.compile("(PLAN|OFFER|USER) ([A-Za-z0-9._-]{1,64}) (\\d{1,12}) (0x\\p{XDigit}{128})");

  /** Signs a token that authenticates the queue to a sequencer. Blocks if the signer is remote. */
  public static QueueToken sign(
      NetworkId network,
      ChainId chain,
      SimulationPurpose purpose,
      Sender queue,
      Signer signer,
      Instant now) {
    var content = content(network, chain, purpose, queue.name(), now.getEpochSecond());
    return new QueueToken(purpose, queue.name(), now.getEpochSecond(), signer.signHashOf(content));
  }

  /** Parses the queue's authentication token from an HTTP header; empty if it is malformed. */
  public static Optional<QueueToken> parse(String header) {
    var parts = FORM.matcher(header);
    return parts.matches()
        ? Optional.of(
            new QueueToken(
                SimulationPurpose.valueOf(parts.group(1)),
                parts.group(2),
                Long.parseLong(parts.group(3)),
                new Signature(Bytes.fromHex(parts.group(4)))))
        : Optional.empty();
  }

  public String header() {
    return purpose + " " + replica + " " + issuedAt + " " + signature.bytes();
  }

  /**
   * Returns the queue replica that this authentication token claims to come from. Trust it only if
   * the token's {@link #signer} is one of that replica's registered keys.
   */
  public Sender sender() {
    return new Sender.Publisher(Role.XT_QUEUE_SERVICE, replica);
  }

  /** Recovers the signer of the queue's authentication token; empty if it is not valid now. */
  public Optional<Address> signer(NetworkId network, ChainId chain, Instant now) {
    if (Math.abs(now.getEpochSecond() - issuedAt) > VALIDITY.toSeconds()) {
      return Optional.empty();
    }
    var content = content(network, chain, purpose, replica, issuedAt);
    return signature.signerOf(Hash32.of(Keccak256.hash(content.toArray())));
  }

  /**
   * Returns the text that an authentication token's signature covers. Its space-separated fields
   * are unambiguous, because only the last one can contain a space.
   */
  private static Bytes content(
      NetworkId network, ChainId chain, SimulationPurpose purpose, String replica, long issuedAt) {
    var text =
        "superblock.queue-token.v1 %s %s %s %s %s"
            .formatted(chain, purpose, replica, issuedAt, network.value());
    return Bytes.of(text.getBytes(UTF_8));
  }

  /** Formats the authentication token without its signature, which must stay secret. */
  @Override
  public String toString() {
    return "QueueToken[" + purpose + " " + replica + "]";
  }
}
