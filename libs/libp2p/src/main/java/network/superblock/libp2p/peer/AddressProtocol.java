package network.superblock.libp2p.peer;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.util.NetUtil;
import network.superblock.libp2p.wire.ProtocolViolation;
import network.superblock.libp2p.wire.Varint;

/** The supported multiaddr protocols. See multiformats, "multicodec" table. */
public enum AddressProtocol {
  IP4("ip4", 4, 4),
  TCP("tcp", 6, 2),
  IP6("ip6", 41, 16),
  IP6ZONE("ip6zone", 42, AddressProtocol.SIZED),
  DNS("dns", 53, AddressProtocol.SIZED),
  DNS4("dns4", 54, AddressProtocol.SIZED),
  DNS6("dns6", 55, AddressProtocol.SIZED),
  DNSADDR("dnsaddr", 56, AddressProtocol.SIZED),
  UDP("udp", 273, 2),
  P2P("p2p", 421, AddressProtocol.SIZED),
  QUIC_V1("quic-v1", 461, 0);

  private static final int SIZED = -1;
  private static final int MAX_NAME = 253;

  private final String label;
  private final int code;
  private final int size;

  AddressProtocol(String label, int code, int size) {
    this.label = label;
    this.code = code;
    this.size = size;
  }

  static AddressProtocol ofLabel(String label) {
    for (var protocol : values()) {
      if (protocol.label.equals(label)) {
        return protocol;
      }
    }
    throw new ProtocolViolation("unknown address protocol " + label);
  }

  static AddressProtocol ofCode(long code) {
    for (var protocol : values()) {
      if (protocol.code == code) {
        return protocol;
      }
    }
    throw new ProtocolViolation("unknown address protocol " + code);
  }

  String label() {
    return label;
  }

  int code() {
    return code;
  }

  boolean isBare() {
    return size == 0;
  }

  boolean isSized() {
    return size == SIZED;
  }

  boolean isHost() {
    return switch (this) {
      case IP4, IP6, DNS, DNS4, DNS6 -> true;
      case TCP, UDP, IP6ZONE, DNSADDR, P2P, QUIC_V1 -> false;
    };
  }

  ByteString read(ByteBuf in) {
    var length = isSized() ? Varint.readLength(in, MAX_NAME) : size;
    if (length < 0 || length > in.readableBytes()) {
      throw new ProtocolViolation("truncated multiaddr");
    }
    var value = new byte[length];
    in.readBytes(value);
    return checked(ByteString.copyFrom(value));
  }

  ByteString fromText(String text) {
    return switch (this) {
      case IP4, IP6 -> ip(text);
      case TCP, UDP -> port(text);
      case IP6ZONE, DNS, DNS4, DNS6, DNSADDR -> checked(ByteString.copyFromUtf8(text));
      case P2P -> PeerId.parse(text).multihash();
      case QUIC_V1 -> ByteString.EMPTY;
    };
  }

  String toText(ByteString value) {
    return switch (this) {
      case IP4, IP6 -> NetUtil.bytesToIpAddress(value.toByteArray());
      case TCP, UDP -> String.valueOf((value.byteAt(0) & 0xff) << 8 | (value.byteAt(1) & 0xff));
      case IP6ZONE, DNS, DNS4, DNS6, DNSADDR -> value.toStringUtf8();
      case P2P -> new PeerId(value).toString();
      case QUIC_V1 -> "";
    };
  }

  private ByteString checked(ByteString value) {
    switch (this) {
      case IP6ZONE, DNS, DNS4, DNS6, DNSADDR -> requireName(value.toStringUtf8());
      case P2P -> PeerId.requireMultihash(value);
      case IP4, IP6, TCP, UDP, QUIC_V1 -> {}
    }
    return value;
  }

  private ByteString ip(String text) {
    var bytes = NetUtil.createByteArrayFromIpAddressString(text);
    if (bytes == null || bytes.length != size) {
      throw new ProtocolViolation("bad " + label);
    }
    return ByteString.copyFrom(bytes);
  }

  private static ByteString port(String text) {
    if (!text.matches("[0-9]{1,5}")) {
      throw new ProtocolViolation("bad port");
    }
    var port = Integer.parseInt(text);
    if (port > 0xffff) {
      throw new ProtocolViolation("bad port");
    }
    return ByteString.copyFrom(new byte[] {(byte) (port >> 8), (byte) port});
  }

  // Allows only host name characters in a multiaddr's name, as it reaches DNS and our logs.
  private static void requireName(String name) {
    if (name.length() > MAX_NAME || !name.matches("[A-Za-z0-9._-]+")) {
      throw new ProtocolViolation("bad name in a multiaddr");
    }
  }
}
