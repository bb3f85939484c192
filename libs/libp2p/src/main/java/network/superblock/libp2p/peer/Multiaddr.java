package network.superblock.libp2p.peer;

import com.google.protobuf.ByteString;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import network.superblock.libp2p.wire.ProtocolViolation;
import network.superblock.libp2p.wire.Varint;

/** A peer's address, such as {@code /ip4/127.0.0.1/tcp/9000/p2p/12D3KooW…}. */
public record Multiaddr(List<AddressPart> parts) {

  private static final int MAX_PARTS = 16;
  private static final int MAX_SIZE = 1024;

  /** One component of a multiaddr, such as {@code /tcp/9000}, with its value in binary form. */
  public record AddressPart(AddressProtocol protocol, ByteString value) {

    @Override
    public String toString() {
      return "/" + protocol.label() + (protocol.isBare() ? "" : "/" + protocol.toText(value));
    }
  }

  public Multiaddr {
    parts = List.copyOf(parts);
    if (parts.isEmpty() || parts.size() > MAX_PARTS) {
      throw new ProtocolViolation("a multiaddr has 1 to " + MAX_PARTS + " parts");
    }
  }

  /**
   * Parses a multiaddr string.
   *
   * @throws IllegalArgumentException if the text is malformed or uses an unknown protocol
   */
  public static Multiaddr parse(String text) {
    try {
      var words = text.split("/", -1);
      if (!words[0].isEmpty()) {
        throw new ProtocolViolation("it must start with a slash");
      }
      var parts = new ArrayList<AddressPart>();
      for (var i = 1; i < words.length; i++) {
        var protocol = AddressProtocol.ofLabel(words[i]);
        var value = protocol.isBare() ? "" : i + 1 < words.length ? words[++i] : "";
        parts.add(new AddressPart(protocol, protocol.fromText(value)));
      }
      return new Multiaddr(parts);
    } catch (ProtocolViolation e) {
      throw new IllegalArgumentException("not a multiaddr: " + text, e);
    }
  }

  /**
   * Parses a binary multiaddr.
   *
   * @throws ProtocolViolation if the bytes are malformed or use an unknown protocol; callers that
   *     read a list skip such an address
   */
  public static Multiaddr fromBytes(ByteString bytes) {
    if (bytes.size() > MAX_SIZE) {
      throw new ProtocolViolation("multiaddr is too long");
    }
    var in = Unpooled.wrappedBuffer(bytes.toByteArray());
    var parts = new ArrayList<AddressPart>();
    while (in.isReadable()) {
      if (parts.size() == MAX_PARTS) {
        throw new ProtocolViolation("multiaddr has too many parts");
      }
      var protocol = AddressProtocol.ofCode(Varint.read(in));
      parts.add(new AddressPart(protocol, protocol.read(in)));
    }
    return new Multiaddr(parts);
  }

  public static Multiaddr tcp(InetSocketAddress address) {
    var ip = ByteString.copyFrom(address.getAddress().getAddress());
    var host = new AddressPart(ip.size() == 4 ? AddressProtocol.IP4 : AddressProtocol.IP6, ip);
    var port = AddressProtocol.TCP.fromText(Integer.toString(address.getPort()));
    return new Multiaddr(List.of(host, new AddressPart(AddressProtocol.TCP, port)));
  }

  public ByteString toBytes() {
    var out = Unpooled.buffer();
    for (var part : parts) {
      Varint.write(out, part.protocol().code());
      if (part.protocol().isSized()) {
        Varint.write(out, part.value().size());
      }
      out.writeBytes(part.value().toByteArray());
    }
    return ByteString.copyFrom(out.nioBuffer());
  }

  /**
   * Returns the peer that the address names with {@code /p2p/}, the last one if there are several.
   */
  public Optional<PeerId> peerId() {
    return parts.stream()
        .filter(part -> part.protocol() == AddressProtocol.P2P)
        .reduce((_, last) -> last)
        .map(part -> new PeerId(part.value()));
  }

  public Multiaddr withPeerId(PeerId peer) {
    return parse(this + "/p2p/" + peer);
  }

  /**
   * Returns the host and port to dial over plain TCP, not yet resolved; empty for any other
   * transport.
   */
  public Optional<InetSocketAddress> tcpEndpoint() {
    var peerless = parts.stream().filter(part -> part.protocol() != AddressProtocol.P2P).toList();
    if (peerless.size() != 2
        || !peerless.getFirst().protocol().isHost()
        || peerless.getLast().protocol() != AddressProtocol.TCP) {
      return Optional.empty();
    }
    var host = peerless.getFirst();
    var port = Integer.parseInt(AddressProtocol.TCP.toText(peerless.getLast().value()));
    return Optional.of(
        InetSocketAddress.createUnresolved(host.protocol().toText(host.value()), port));
  }

  @Override
  public String toString() {
    return parts.stream().map(AddressPart::toString).collect(Collectors.joining());
  }
}
