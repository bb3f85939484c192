package network.superblock.libp2p.multistream;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;
import network.superblock.libp2p.wire.ProtocolViolation;

/**
 * Runs one side of multistream-select without I/O. Bytes after the negotiation are left for the
 * selected protocol, because an optimistic dialer sends them without waiting.
 */
public final class Negotiation {

  private static final int MAX_PROPOSALS = 32;

  private final Queue<String> proposals;
  private final Predicate<String> supported;
  private final boolean dialer;
  private boolean headerSeen;
  private int proposalsReceived;

  private Negotiation(List<String> proposals, Predicate<String> supported, boolean dialer) {
    this.proposals = new ArrayDeque<>(proposals);
    this.supported = supported;
    this.dialer = dialer;
  }

  public static Negotiation dialer(List<String> proposals) {
    if (proposals.isEmpty()) {
      throw new IllegalArgumentException("nothing to propose");
    }
    return new Negotiation(proposals, _ -> false, true);
  }

  public static Negotiation listener(Predicate<String> supported) {
    return new Negotiation(List.of(), supported, false);
  }

  /**
   * Writes the first multistream-select messages. A dialer that proposes only one protocol may send
   * that protocol's first bytes immediately afterwards.
   */
  public void open(ByteBuf out) {
    Line.write(out, Line.HEADER);
    if (dialer) {
      Line.write(out, proposals.element());
    }
  }

  /**
   * Processes received multistream-select messages, and writes any responses to {@code out}.
   *
   * @return the agreed protocol, once there is one
   * @throws NoCommonProtocol when all proposals were refused
   * @throws ProtocolViolation when the other side does not speak multistream-select
   */
  public Optional<String> advance(ByteBuf in, ByteBuf out) {
    for (var line = Line.read(in); line.isPresent(); line = Line.read(in)) {
      var agreed = on(line.get(), out);
      if (agreed.isPresent()) {
        return agreed;
      }
    }
    return Optional.empty();
  }

  private Optional<String> on(String line, ByteBuf out) {
    if (!headerSeen) {
      if (!line.equals(Line.HEADER)) {
        throw new ProtocolViolation("not multistream-select 1.0");
      }
      headerSeen = true;
      return Optional.empty();
    }
    return dialer ? onResponse(line, out) : onProposal(line, out);
  }

  private Optional<String> onResponse(String line, ByteBuf out) {
    if (line.equals(proposals.element())) {
      return Optional.of(line);
    }
    if (!line.equals(Line.NOT_AVAILABLE)) {
      throw new ProtocolViolation("response does not match the proposal");
    }
    var refused = proposals.remove();
    if (proposals.isEmpty()) {
      throw new NoCommonProtocol("the peer does not speak " + refused);
    }
    Line.write(out, proposals.element());
    return Optional.empty();
  }

  private Optional<String> onProposal(String line, ByteBuf out) {
    if (++proposalsReceived > MAX_PROPOSALS) {
      throw new ProtocolViolation("too many proposals");
    }
    var accepted = line.startsWith("/") && supported.test(line);
    if (!accepted && !line.startsWith("/") && !line.equals(Line.LIST)) {
      throw new ProtocolViolation("a protocol's name starts with a slash");
    }
    Line.write(out, accepted ? line : Line.NOT_AVAILABLE);
    return accepted ? Optional.of(line) : Optional.empty();
  }
}
