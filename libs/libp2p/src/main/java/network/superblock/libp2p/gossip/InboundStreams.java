package network.superblock.libp2p.gossip;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.libp2p.swarm.Connection;
import network.superblock.libp2p.swarm.StreamHandler;
import network.superblock.libp2p.swarm.SwarmListener;
import network.superblock.libp2p.wire.ProtocolViolation;
import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxStream;

/**
 * Accepts inbound gossip streams, one per connection at a time. A new stream replaces the old one,
 * as in the Go and Rust nodes.
 */
final class InboundStreams implements StreamHandler, SwarmListener {

  /** Limits gossip streams per connection, because each gets a fresh receive window. */
  private static final int MAX_STREAMS = 5;

  private static final int EXTRA_WINDOW_BYTES = 768 * 1024;

  private final ReassemblyBudget reassembly;
  private final InboundRpcs.RpcSink sink;
  private final Map<Connection, LatestStream> latest = new ConcurrentHashMap<>();

  /** A connection's latest inbound gossip stream and its ordinal, counted from 1. */
  private record LatestStream(YamuxStream stream, int number) {}

  InboundStreams(ReassemblyBudget reassembly, InboundRpcs.RpcSink sink) {

    this.reassembly = reassembly;
    this.sink = sink;
  }

  @Override
  public StreamListener accept(Connection connection, YamuxStream stream, String protocol) {
    var replaced = latest.get(connection);
    var number = replaced == null ? 1 : replaced.number() + 1;
    if (number > MAX_STREAMS) {
      connection.close();
      throw new ProtocolViolation("gossip stream reopened too often");
    }
    latest.put(connection, new LatestStream(stream, number));
    if (replaced != null) {
      replaced.stream().reset();
    }
    stream.growWindow(EXTRA_WINDOW_BYTES);
    return new InboundRpcs(connection, stream, reassembly, sink);
  }

  @Override
  public void closed(Connection connection, boolean last) {
    latest.remove(connection);
  }
}
