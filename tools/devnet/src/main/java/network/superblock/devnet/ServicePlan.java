package network.superblock.devnet;

import static java.util.stream.Collectors.joining;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.contracts.PublisherRole;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.infrastructure.Chains;
import network.superblock.devnet.infrastructure.Chains.RollupNode;
import network.superblock.devnet.infrastructure.Infrastructure;
import network.superblock.devnet.network.NetworkFacts;
import network.superblock.devnet.network.Ports;
import network.superblock.devnet.network.Ports.Use;
import network.superblock.devnet.service.Program;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.Port;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.ethereum.Address;

/** Lists the services of a devnet with their settings. */
public final class ServicePlan {
  /** The slashing contract named in preconfirmations. It is zero, as the devnet has none. */
  private static final Address SLASHER = Address.of(new byte[20]);

  private final DevnetOptions options;
  private final NetworkFacts facts;
  private final Ports ports;
  private final Infrastructure infrastructure;

  ServicePlan(
      DevnetOptions options, NetworkFacts facts, Ports ports, Infrastructure infrastructure) {
    this.options = options;
    this.facts = facts;
    this.ports = ports;
    this.infrastructure = infrastructure;
  }

  /** Returns all services in start order. */
  List<ServiceSpec> services() {
    var services = new ArrayList<ServiceSpec>();
    services.add(console());
    services.add(blockStore());
    services.add(
        withPostgres(publisher(PublisherRole.SUPERBLOCK_SERVICE))
            .with("superblock.publishing.key", Accounts.l1Publisher().privateKey()));
    services.add(queue());
    // Start the gateways before the sequencers, because a gateway gossips only fresh
    // preconfirmations.
    for (var rollup : facts.rollups()) {
      services.add(gateway(rollup));
    }
    for (var node : infrastructure.chains().rollups()) {
      services.add(sequencer(node));
    }
    services.add(relayer());
    // slot-service starts last, so that all rollups take part in its first slot. It polls the
    // registry twice per slot, because the devnet's L1 finalizes within seconds.
    services.add(
        publisher(PublisherRole.SLOT_SERVICE)
            .with("superblock.l1.poll", facts.slot().dividedBy(2)));
    return services;
  }

  public ServiceSpec service(String label) {
    return services().stream()
        .filter(service -> service.label().equals(label))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no service is named " + label));
  }

  private ServiceSpec console() {
    var console =
        ServiceSpec.of("console", Program.CONSOLE, ports.of(Use.CONSOLE))
            .with("server.address", options.listening.host())
            .with("console.network", facts.id())
            .with("console.slot-service", ports.of(Use.SLOT_SERVICE).http())
            .with("console.xt-queue-service", ports.of(Use.XT_QUEUE_SERVICE).http())
            .with("console.block-store-service", ports.of(Use.BLOCK_STORE_SERVICE).http())
            .with("console.superblock-service", ports.of(Use.SUPERBLOCK_SERVICE).http())
            .with("console.relayer-service", ports.of(Use.RELAYER_SERVICE).http())
            .with("console.demos", ports.of(Use.DEMO_SIGNER).http());
    for (var rollup : facts.rollups()) {
      var sequencer = "console.sequencers[" + rollup.index() + "].";
      var gateway = "console.gateways[" + rollup.index() + "].";
      console =
          console
              .with(sequencer + "chain", rollup.chain())
              .with(sequencer + "url", ports.of(Use.SEQUENCER, rollup).http())
              .with(gateway + "name", rollup.chain())
              .with(gateway + "url", ports.of(Use.GATEWAY, rollup).http());
    }
    var reserves = infrastructure.chains().reserves();
    for (var i = 0; i < reserves.size(); i++) {
      var reserve = "console.reserves[" + i + "].";
      console =
          console
              .with(reserve + "chain", reserves.get(i).chain())
              .with(reserve + "address", reserves.get(i).address());
    }
    return console;
  }

  /** Configures the devnet's relayer. Only orders in GOLD, the tutorial's token, pay a fee. */
  private ServiceSpec relayer() {
    var program = Program.RELAYER_SERVICE;
    var keys = Accounts.relayerKeys().stream().map(DevKey::privateKey);
    var chains = facts.rollups().stream().map(rollup -> rollup.chain().toString());
    var relayer = ServiceSpec.of(program.programName(), program, ports.of(Use.RELAYER_SERVICE));
    for (var rollup : facts.rollups()) {
      relayer =
          relayer.with(
              "relayer.sequencers." + rollup.chain(), ports.of(Use.SEQUENCER, rollup).http());
    }
    return withPostgres(withoutApiKeys(relayer))
        .with("relayer.network", ports.of(Use.CONSOLE).http())
        .with("relayer.queue", ports.of(Use.XT_QUEUE_SERVICE).http())
        // Give the relayer an API key, so it does not share the queue's per-IP quota with users.
        .with("relayer.api-key", "relayer")
        .with("relayer.mailbox", ChainSetup.ON_ROLLUPS.mailbox())
        .with("relayer.keys", keys.collect(joining(",")))
        .with("relayer.chains", chains.collect(joining(",")))
        .with("relayer.fee-recipient", Accounts.owner().address())
        .with("relayer.fees[0].chain", Rollup.number(0).chain())
        .with("relayer.fees[0].token", ChainSetup.ON_ROLLUPS.token())
        .with("relayer.fees[0].per-ether", BigInteger.TEN.pow(20))
        .with("relayer.other-tokens-free", true)
        .with("relayer.sponsor.any-contract", true)
        .with("relayer.sponsor.hourly-budget", BigInteger.TEN.pow(20))
        .with("relayer.max-cost", "100000000000000000");
  }

  private ServiceSpec blockStore() {
    var store = withPostgres(publisher(PublisherRole.BLOCK_STORE_SERVICE));
    for (var node : infrastructure.chains().rollups()) {
      store =
          withEngine(
              store, "block-store.verifying-clients." + node.rollup().chain(), node.verifier());
      if (infrastructure.chains().opChain(node.rollup()).isPresent()) {
        // The block store needs a trusted node to learn which of an OP rollup's blocks are
        // finalized. The devnet reuses the sequencer's node; production needs an independent one.
        store = store.with("block-store.trusted-nodes." + node.rollup().chain(), node.node().rpc());
      }
    }
    return store;
  }

  private ServiceSpec queue() {
    var queue = withPostgres(publisher(PublisherRole.XT_QUEUE_SERVICE));
    for (var node : infrastructure.chains().rollups()) {
      if (node.verifier().isPresent()) {
        var setting = "superblock.queue.planning-nodes." + node.rollup().chain();
        queue = queue.with(setting, node.verifier().get().node().rpc());
      }
      if (options.debugging) {
        queue =
            queue.with("superblock.queue.trace-nodes." + node.rollup().chain(), node.node().rpc());
      }
    }
    if (options.artifacts.isPresent()) {
      queue = queue.with("superblock.queue.trace-artifacts", options.artifacts.get().toUri());
    }
    return queue;
  }

  private ServiceSpec publisher(PublisherRole role) {
    var program = Program.valueOf(role.name());
    var service =
        ServiceSpec.of(program.programName(), program, ports.of(Use.valueOf(role.name())));
    return withNetwork(service, program.programName() + "/devnet", Accounts.keyOf(role));
  }

  /** Configures a gateway that publishes one rollup's preconfirmations and relays the others'. */
  public ServiceSpec gateway(Rollup own) {
    var label = "p2p-gateway-" + own.chain();
    var others = facts.rollups().stream().filter(rollup -> !rollup.equals(own)).toList();
    var gateway =
        ServiceSpec.of(label, Program.P2P_GATEWAY, ports.of(Use.GATEWAY, own))
            .with("superblock.postgres.schema", "p2p_gateway_" + own.chain())
            .with("gateway.identity-file", options.data.resolve(label + ".key"))
            .with("gateway.listen", gossipAddress(own))
            // Each gateway dials all others, so that a restarted one reconnects at once.
            .with("gateway.peers", others.stream().map(this::gossipAddress).collect(joining(",")))
            .with("gateway.ready-peers", others.size());
    for (var rollup : Stream.concat(others.stream(), Stream.of(own)).toList()) {
      var chain = "gateway.chains[" + rollup.index() + "].";
      gateway =
          gateway
              .with(chain + "id", rollup.chain())
              .with(chain + "slasher", SLASHER)
              .with(chain + "genesis", facts.rollupGenesis().getEpochSecond())
              .with(chain + "slot-seconds", facts.slot().toSeconds())
              .with(chain + "signers", rollup.sequencer().address())
              .with(chain + "publish", rollup.equals(own));
    }
    var key = Accounts.keyOf(PublisherRole.P2P_GATEWAY);
    return withPostgres(withNetwork(gateway, "p2p-gateway/" + own.chain(), key));
  }

  private String gossipAddress(Rollup rollup) {
    return "/ip4/127.0.0.1/tcp/" + ports.of(Use.GOSSIP, rollup).number();
  }

  public ServiceSpec sequencer(RollupNode node) {
    var rollup = node.rollup();
    var port = ports.of(Use.SEQUENCER, rollup);
    var service = ServiceSpec.of("sequencer-" + rollup.chain(), Program.SEQUENCER_SERVICE, port);
    service = withNetwork(service, "sequencer/" + rollup.chain(), rollup.sequencer());
    service =
        infrastructure.chains().opChain(rollup).isPresent()
            ? behindOpNode(service, rollup)
            : service.with("superblock.sequencer.block-time", options.blockTime);
    if (options.debugging) {
      service =
          service.with(
              "superblock.sequencer.extra-methods", "debug_traceCall,debug_traceTransaction");
    }
    return withEngine(service, "superblock.sequencer", node.builder())
        .with("spring.kafka.bootstrap-servers", infrastructure.stores().kafkaOfRollups())
        .with("superblock.sequencer.node", node.node().rpc())
        .with("superblock.sequencer.publisher", ports.of(Use.CONSOLE).http())
        .with("superblock.sequencer.mailbox", ChainSetup.ON_ROLLUPS.mailbox())
        .with("superblock.sequencer.data-dir", infrastructure.chains().sequencerData(rollup))
        .with("superblock.sequencer.coordinator-key", rollup.coordinator().privateKey())
        .with("superblock.sequencer.preconfirmation.slasher", SLASHER);
  }

  /** Returns the port on which an OP rollup's sequencer serves the Engine API to op-node. */
  public Port proxy(Rollup rollup) {
    return ports.of(Use.ENGINE_PROXY, rollup);
  }

  private ServiceSpec behindOpNode(ServiceSpec sequencer, Rollup rollup) {
    return sequencer
        .with("superblock.sequencer.block-time", OpChainOptions.BLOCK_TIME)
        .with(
            "superblock.sequencer.op-stack.op-node",
            infrastructure.chains().opChain(rollup).orElseThrow().node().rpc())
        .with("superblock.sequencer.op-stack.port", proxy(rollup).number());
  }

  private static ServiceSpec withEngine(ServiceSpec service, String prefix, Optional<Geth> geth) {
    if (geth.isEmpty()) {
      return service;
    }
    return service
        .with(prefix + ".engine", geth.get().engine())
        .with(prefix + ".jwt-secret-file", geth.get().jwtSecret());
  }

  private ServiceSpec withPostgres(ServiceSpec service) {
    var database = infrastructure.stores().database();
    return service
        .with("superblock.postgres.url", database.url())
        .with("superblock.postgres.username", database.user())
        .with("superblock.postgres.password", database.password());
  }

  private static ServiceSpec withoutApiKeys(ServiceSpec service) {
    return service
        .with("superblock.security.profile", "devnet")
        // Lift the per-IP rate limit, because all requests come from this machine.
        .with("superblock.security.limit.per-address", 1_000_000)
        .with("superblock.security.limit.trusted-proxies", 1);
  }

  private ServiceSpec withNetwork(ServiceSpec service, String sender, DevKey key) {
    var open = withoutApiKeys(service);
    return options
        .traces
        .map(collector ->
            open.with("management.opentelemetry.tracing.export.otlp.endpoint", collector))
        .orElse(open)
        .with("superblock.identity.sender", sender)
        .with("superblock.identity.key", key.privateKey())
        .with("spring.kafka.bootstrap-servers", infrastructure.stores().kafka())
        .with("superblock.network.id", facts.id())
        .with("superblock.network.genesis", facts.genesis())
        .with("superblock.network.genesis-hash", facts.genesisHash())
        .with("superblock.network.slot-duration", facts.slot())
        .with("superblock.network.seal-cutover", facts.schedule().sealCutover())
        .with("superblock.network.scp-timer", facts.schedule().scpTimer())
        .with("superblock.network.min-l1-depth", OpChain.L1_INTERVAL.multipliedBy(options.l1Confs))
        .with("superblock.l1.url", ports.of(Use.L1).http())
        .with("superblock.l1.poll", facts.slot())
        .with("superblock.l1.chain-id", Chains.L1_CHAIN)
        .with("superblock.l1.registry", ChainSetup.ON_L1.registry())
        .with("superblock.l1.settlement", ChainSetup.ON_L1.settlement());
  }
}
