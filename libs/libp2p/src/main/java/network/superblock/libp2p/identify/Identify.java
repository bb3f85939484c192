package network.superblock.libp2p.identify;

import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.swarm.Connection;
import network.superblock.libp2p.swarm.Swarm;
import network.superblock.libp2p.swarm.SwarmListener;
import network.superblock.libp2p.wire.FrameAssembler;
import network.superblock.libp2p.wire.ProtocolViolation;
import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxStream;

/** Implements libp2p identify: tells peers our addresses and protocols, and stores theirs. */
public final class Identify implements SwarmListener {

  static final String PROTOCOL = "/ipfs/id/1.0.0";
  static final String PUSH = "/ipfs/id/push/1.0.0";
  private static final String PROTOCOL_VERSION = "preconf-p2p/0.1";
  private static final String AGENT = "superblock/0.1";

  // js-libp2p's size limit for identify. We send less, as rust-libp2p reads only 4096 bytes.
  private static final int MAX_RECEIVED = 8192;
  private static final PeerDescription UNKNOWN =
      new PeerDescription("", "", new TreeSet<>(), List.of(), Optional.empty());

  private final Swarm swarm;
  private final Supplier<List<Multiaddr>> addresses;
  private final Map<PeerId, PeerDescription> peers = new ConcurrentHashMap<>();

  public Identify(Swarm swarm, Supplier<List<Multiaddr>> addresses) {
    this.swarm = swarm;

    this.addresses = addresses;
    swarm.handle(PROTOCOL, (connection, stream, _) -> sendDescription(connection, stream));
    swarm.handle(PUSH, (connection, _, _) -> new DescriptionReader(connection));
    swarm.watch(this);
  }

  public Optional<PeerDescription> description(PeerId peer) {
    return Optional.ofNullable(peers.get(peer));
  }

  /** Sends a libp2p identify push to tell all peers that our addresses or protocols changed. */
  public void push() {
    for (var connection : swarm.connections()) {
      connection.open(List.of(PUSH), (stream, _) -> sendDescription(connection, stream));
    }
  }

  @Override
  public void opened(Connection connection, boolean first) {
    connection.open(List.of(PROTOCOL), (_, _) -> new DescriptionReader(connection));
  }

  @Override
  public void closed(Connection connection, boolean last) {
    if (last) {
      peers.remove(connection.peer());
    }
  }

  private StreamListener sendDescription(Connection connection, YamuxStream stream) {
    var self =
        new PeerDescription(
            PROTOCOL_VERSION,
            AGENT,
            swarm.protocols(),
            addresses.get(),
            Optional.of(connection.remoteAddress()));
    var message = IdentifyMessage.encode(swarm.identity().publicKey(), self);
    stream.write(FrameAssembler.frame(message));
    stream.closeWrite();
    return (_, _) -> {};
  }

  /** Reads a peer's libp2p identify messages until the peer closes the stream. */
  private final class DescriptionReader implements StreamListener {

    private final Connection connection;
    private final FrameAssembler frames = new FrameAssembler(MAX_RECEIVED);
    private final IdentifyMessage message = new IdentifyMessage();
    private int total;

    DescriptionReader(Connection connection) {
      this.connection = connection;
    }

    @Override
    public void received(YamuxStream stream, ByteBuf bytes) {
      total += bytes.readableBytes();
      if (total > MAX_RECEIVED) {
        throw new ProtocolViolation("identify is too long");
      }
      stream.consumed(bytes.readableBytes());
      while (bytes.isReadable()) {
        frames.next(bytes).ifPresent(message::merge);
      }
    }

    @Override
    public void remoteClosed(YamuxStream stream) {
      stream.closeWrite();
      peers.compute(
          connection.peer(),
          (_, known) -> message.applyTo(known == null ? UNKNOWN : known, connection.remoteKey()));
    }
  }
}
