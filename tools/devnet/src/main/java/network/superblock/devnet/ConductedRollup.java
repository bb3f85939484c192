package network.superblock.devnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.devnet.infrastructure.ChainCopy;
import network.superblock.devnet.infrastructure.Chains;
import network.superblock.devnet.infrastructure.ShutdownSequence;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.embedded.Port;
import network.superblock.embedded.StartFailedException;
import network.superblock.embedded.TcpProxy;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.embedded.opstack.OpCluster;

/**
 * Runs a devnet's first rollup under op-conductor, as the Helm chart does. Each of three members
 * has its own sequencer, execution client and folder. A load balancer routes the rollup's URL to
 * any live member, leader or not, and the clients gossip its transactions.
 */
public final class ConductedRollup {
  private final OpChain chain;
  private final ServiceSpec single;
  private final List<ServiceSpec> sequencers = new ArrayList<>();
  private final List<OpCluster.Sequencer> engines = new ArrayList<>();
  private Optional<OpCluster> cluster = Optional.empty();

  /** Starts an execution client for each op-conductor member, and the rollup's load balancer. */
  ConductedRollup(ServicePlan plan, Chains chains, ShutdownSequence shutdown) {
    var node = chains.rollups().getFirst();
    this.chain =
        chains
            .opChain(node.rollup())
            .orElseThrow(() -> new StartFailedException("op-conductor needs an OP rollup"));
    this.single = plan.sequencer(node);
    var clients = chain.startPeers(List.of("member-1-client", "member-2-client"));
    for (var i = 0; i < clients.size(); i++) {
      add(i, clients.get(i), chains.modeFile(node.rollup()));
    }
    var ports = sequencers.stream().map(ServiceSpec::port).toList();
    shutdown.add("load balancer", new TcpProxy(single.port(), ports, Duration.ZERO));
  }

  private void add(int member, Geth client, Path mode) {
    var name = "member-" + member;
    ChainCopy.copy(chain.client(), client);
    var folder = chain.directory().resolve(name + "-sequencer");
    try {
      Files.copy(mode, Files.createDirectories(folder).resolve(mode.getFileName()));
      // Only op-conductor's initial leader gets the restart note, the file that tells a starting
      // sequencer that no xT is in progress.
      var note = mode.resolveSibling(Chains.NOTE_FILE);
      if (member == 0 && Files.exists(note)) {
        Files.move(note, folder.resolve(Chains.NOTE_FILE));
      }
    } catch (IOException e) {
      throw new StartFailedException("cannot create a new member in " + folder, e);
    }
    var http = Port.findFree();
    var proxy = Port.findFree();
    var engine = new OpCluster.Sequencer(client, proxy.http());
    sequencers.add(
        new ServiceSpec(single.label() + "-" + member, single.program(), http, single.settings())
            .with("server.port", http.number())
            .with("superblock.sequencer.node", client.node().rpc())
            .with("superblock.sequencer.engine", client.engine())
            .with("superblock.sequencer.data-dir", folder)
            .with("superblock.sequencer.op-stack.conductor", engine.conductor().http())
            .with("superblock.sequencer.op-stack.op-node", engine.node().http())
            .with("superblock.sequencer.op-stack.port", proxy.number()));
    engines.add(engine);
  }

  /** Returns the services, with the rollup's sequencer replaced by one per op-conductor member. */
  List<ServiceSpec> withMembers(List<ServiceSpec> services) {
    return services.stream()
        .flatMap(it -> it.equals(single) ? sequencers.stream() : Stream.of(it))
        .toList();
  }

  /** Starts an op-node and an op-conductor for each sequencer, which must already be up. */
  void sequence() {
    cluster = Optional.of(OpCluster.start(chain, engines));
  }

  /** Returns the sequencer of each op-conductor member, in member order. */
  public List<ServiceSpec> sequencers() {
    return List.copyOf(sequencers);
  }

  public OpCluster cluster() {
    return cluster.orElseThrow();
  }
}
