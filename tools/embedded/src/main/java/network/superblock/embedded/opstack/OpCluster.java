package network.superblock.embedded.opstack;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import network.superblock.embedded.Polling;
import network.superblock.embedded.Port;
import network.superblock.embedded.StartFailedException;
import network.superblock.embedded.SupervisedProcess;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.jsonrpc.JsonRpcClient;
import tools.jackson.databind.JsonNode;

/**
 * Runs several sequencers of a new OP Stack chain under op-conductor. One leads, and the others get
 * its blocks by gossip. Unless the execution clients come from {@link OpChain#startPeers}, a member
 * derives the blocks that it has missed from L1, and only the leader's mempool is mined. Use it
 * instead of {@link OpChain#sequence}; closing the chain stops it.
 */
public final class OpCluster {
  /** op-conductor fails over when the leader's latest block is older than this. */
  public static final Duration UNSAFE_INTERVAL = Duration.ofSeconds(10);

  private static final Duration LIMIT = Duration.ofSeconds(90);
  // A dummy bootnode on loopback. Without one, op-node looks up its default bootnodes even when
  // discovery is off.
  private static final String NO_BOOTNODE =
      "enode://79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798"
          + "483ada7726a3c4655da4fbfc0e1108a8fd17b448a68554199c47d08ffb10d4b8@127.0.0.1:1";

  /**
   * Describes one sequencer.
   *
   * @param client the chain's own op-geth, or one from {@link OpChain#startClient}
   * @param engine the Engine API that its op-node drives; it must already be up
   * @param node where its op-node will serve JSON-RPC
   * @param conductor where its op-conductor will serve JSON-RPC
   */
  public record Sequencer(Geth client, URI engine, Port node, Port conductor) {

    public Sequencer(Geth client, URI engine) {
      this(client, engine, Port.findFree(), Port.findFree());
    }
  }

  /** The running processes of one sequencer in the cluster. */
  public record Member(
      String name, Geth client, OpNode node, SupervisedProcess conductor, Port raft) {

    /** Returns true if this member's op-node is the active sequencer. */
    public boolean isSequencing() {
      return node.call("admin_sequencerActive").asBoolean();
    }

    /** Returns true if op-conductor considers this member healthy enough to lead. */
    public boolean isHealthy() {
      return callConductor("sequencerHealthy").asBoolean();
    }

    private JsonNode callConductor(String method, Object... parameters) {
      return JsonRpcClient.of(conductor.rpc()).call("conductor_" + method, parameters);
    }
  }

  private final OpChain chain;
  private final List<Member> members = new ArrayList<>();
  private final Map<String, String> gossipAddresses = new ConcurrentSkipListMap<>();
  private final SupervisedProcess batcher;

  /** True once the cluster has formed. A restarted op-conductor then starts unpaused. */
  private volatile boolean isFormed;

  private OpCluster(OpChain chain, List<Sequencer> sequencers) {
    this.chain = chain;
    sequencers.forEach(this::add);
    this.batcher =
        chain.batcher(
            "cluster-batcher",
            members.stream().map(Member::client).toList(),
            members.stream().map(Member::node).toList());
  }

  /**
   * Starts an op-conductor cluster, and waits until the first sequencer leads and all are healthy.
   * Three members tolerate one failure.
   *
   * @throws StartFailedException if a process fails, or the cluster does not form
   */
  public static OpCluster start(OpChain chain, List<Sequencer> sequencers) {
    var cluster = new OpCluster(chain, sequencers);
    var first = cluster.members.getFirst();
    await("no Raft leader", () -> first.callConductor("leader").asBoolean());
    for (var other : cluster.members.subList(1, sequencers.size())) {
      first.callConductor("addServerAsVoter", other.name(), other.raft().address(), 0);
    }
    await("op-node finds no head", () -> first.node().unsafeHead().number().value() > 0);
    var head = first.node().unsafeHead();
    first.node().call("admin_startSequencer", head.hash().toString());
    cluster.batcher.start();
    for (var member : cluster.members) {
      await(
          member.name() + " does not follow",
          () -> member.node().unsafeHead().number().compareTo(head.number()) > 0);
      await(member.name() + " is not healthy", member::isHealthy);
    }
    cluster.members.forEach(member -> member.callConductor("resume"));
    cluster.isFormed = true;
    return cluster;
  }

  private void add(Sequencer sequencer) {
    var config = chain.config();
    var name = "member-" + members.size();
    var raft = Port.findFree();
    var conductorPort = sequencer.conductor();
    var gossip = Port.findFree();
    var node =
        chain.node(
            name + "-node",
            sequencer.engine(),
            sequencer.node(),
            () -> nodeFlags(name, conductorPort, gossip));
    node.process().start();
    gossipAddresses.put(name, node.call("opp2p_self").required("addresses").required(0).asString());
    Supplier<List<String>> flags =
        () ->
            List.of(
                "--paused=" + !isFormed,
                "--raft.bootstrap=" + members.isEmpty(),
                "--raft.server.id=" + name,
                // Without round-robin, two unhealthy op-conductors may pass leadership back and
                // forth.
                "--raft.round-robin-leader-transfer",
                "--raft.storage.dir=" + config.root().resolve(name + "-conductor"),
                "--consensus.addr=127.0.0.1",
                "--consensus.port=" + raft.number(),
                "--rollup.config=" + config.rollup(),
                "--node.rpc=" + node.rpc(),
                "--execution.rpc=" + sequencer.client().node().rpc(),
                "--healthcheck.interval=1",
                "--healthcheck.unsafe-interval=" + UNSAFE_INTERVAL.toSeconds(),
                "--healthcheck.min-peer-count=1");
    var conductor =
        OpService.process(config, name + "-conductor", "op-conductor", conductorPort, flags);
    chain.own(conductor).start();
    members.add(new Member(name, sequencer.client(), node, conductor, raft));
  }

  private List<String> nodeFlags(String name, Port conductor, Port gossip) {
    var config = chain.config();
    // Give each op-node all the others as static peers, so that it reconnects at once after a
    // restart. The others would take a minute to redial it.
    var peers = new TreeMap<>(gossipAddresses);
    peers.remove(name);
    return List.of(
        "--sequencer.enabled",
        "--sequencer.stopped",
        "--sequencer.l1-confs=" + config.options().l1Confs,
        "--rpc.enable-admin",
        "--conductor.enabled",
        "--conductor.rpc=" + conductor.http(),
        "--p2p.sequencer.key=" + config.key("gossip").exportHex(),
        "--p2p.priv.raw=" + config.key(name).exportHex(),
        "--p2p.listen.ip=127.0.0.1",
        "--p2p.listen.tcp=" + gossip.number(),
        "--p2p.static=" + String.join(",", peers.values()),
        "--p2p.no-discovery",
        "--p2p.bootnodes=" + NO_BOOTNODE,
        "--p2p.peerstore.path=memory",
        "--p2p.discovery.path=memory");
  }

  public SupervisedProcess batcher() {
    return batcher;
  }

  /** Returns the op-conductor cluster's members, in the order given to {@link #start}. */
  public List<Member> members() {
    return List.copyOf(members);
  }

  /** Transfers op-conductor leadership, and waits until the new leader is sequencing. */
  public void transferLead(Member from, Member to) {
    from.callConductor("transferLeaderToServer", to.name(), to.raft().address());
    await(to.name() + " does not take over", to::isSequencing);
  }

  private static void await(String problem, BooleanSupplier condition) {
    if (!Polling.until(LIMIT, condition)) {
      throw new StartFailedException("op-conductor: " + problem + " after " + LIMIT);
    }
  }
}
