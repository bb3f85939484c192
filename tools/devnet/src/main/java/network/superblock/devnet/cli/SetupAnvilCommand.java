package network.superblock.devnet.cli;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.ContractUpgrade;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.RollupKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Deploys the devnet's contracts and accounts on externally run anvil nodes. The registry waives
 * the verifying client for these rollups.
 */
@Command(
    name = "setup-anvil",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Deploys the devnet's contracts and accounts on anvil nodes that you run.")
final class SetupAnvilCommand implements Callable<Integer> {

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--l1",
      paramLabel = "<url>",
      required = true,
      description = "L1's JSON-RPC, chain 1337")
  private URI l1 = URI.create("");

  @Option(
      names = "--rollup",
      paramLabel = "<url>",
      required = true,
      description = "an execution node's JSON-RPC; for 77777, 88888 and so on, in this order")
  private List<URI> rollups = new ArrayList<>();

  @Option(
      names = "--endpoint",
      paramLabel = "<url>",
      required = true,
      description = "the sequencer's JSON-RPC to register; give one for each rollup")
  private List<URI> endpoints = new ArrayList<>();

  @Option(
      names = "--genesis-hash",
      paramLabel = "<hash>",
      required = true,
      description = "the parent of the first superblock")
  private String genesisHash = "";

  @Option(
      names = "--network-id",
      paramLabel = "<id>",
      required = true,
      description = "the services' superblock.network.id, for which the rollups sign their heads")
  private String networkId = "";

  @Override
  public Integer call() {
    if (spec == null) {
      throw new IllegalStateException("not run by a command line");
    }
    if (rollups.size() != endpoints.size()) {
      throw new ParameterException(
          spec.commandLine(),
          "%d rollups, but %d endpoints".formatted(rollups.size(), endpoints.size()));
    }
    var entries = new ArrayList<RegisteredRollup>();
    for (var i = 0; i < rollups.size(); i++) {
      entries.add(rollup(Rollup.number(i), rollups.get(i), endpoints.get(i)));
      if (ContractUpgrade.versionsOn(new NodeClient(rollups.get(i))).stream()
          .noneMatch(AppContracts::isNewest)) {
        // Only its sequencer may add blocks to a chain that has started.
        spec.commandLine()
            .getErr()
            .printf(
                "rollup %s lacks the newest contracts. When its sequencer runs, 'rollup join' deploys them%n",
                Rollup.number(i).chain());
      }
    }
    var client = new NodeClient(l1);
    var contracts =
        ChainSetup.prepareL1(
            client,
            parsed("--genesis-hash", () -> Hash32.fromHex(genesisHash)),
            parsed("--network-id", () -> new NetworkId(networkId)));
    ChainSetup.register(client, entries, Set.of());
    var out = spec.commandLine().getOut();
    out.printf("registry %s%nsettlement %s%n", contracts.registry(), contracts.settlement());
    return 0;
  }

  private <T> T parsed(String option, Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      if (spec == null) {
        throw e;
      }
      throw new ParameterException(spec.commandLine(), option + ": " + e.getMessage(), e);
    }
  }

  private RegisteredRollup rollup(Rollup rollup, URI node, URI endpoint) {
    var client = new NodeClient(node);
    ChainSetup.prepareRollup(client, rollup, rollups.size());
    return ChainSetup.registration(rollup, RollupKind.STANDALONE, client.genesis(), endpoint);
  }
}
