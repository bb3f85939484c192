package network.superblock.cli.rollup;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.superblock.cli.command.ApiKeyOption;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.L1Option;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UrlOption;
import network.superblock.cli.command.Waiting;
import network.superblock.cli.network.NetworkFolder;
import network.superblock.cli.network.Registry;
import network.superblock.clients.execution.opstack.OpVersions;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.Signature;
import network.superblock.protocol.RollupKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The CLI command that joins one rollup, or all that 'network init' configured, to a network. */
@Command(
    name = "join",
    description = {
      "Checks a rollup, and sets up its contracts and its keys, as the rollup's admin.",
      "The first run prints the command with which the network's owner admits the rollup.",
      "So does a run with a new coordinator, which needs the owner's permit too.",
      "It sends nothing unless every check passes. You can run it again after any failure.",
      "It deploys what is missing, so running it again also adds a release's new contracts.",
      "It needs --ether-per-hour until the bridge has a limit for ether; a terminal asks for it.",
      "With --network it admits and joins the rollups of a folder that 'network init' has made."
    })
final class JoinCommand implements Callable<Integer> {

  private static final List<String> ONE_ROLLUP =
      List.of("--node", "--sequencer-address", "--coordinator-address", "--key-file", "--registry");
  private static final List<String> NOT_WITH_FOLDER =
      Stream.concat(
              ONE_ROLLUP.stream(),
              Stream.of("--op-node", "--sequencer", "--unsafe-interval", "--permit"))
          .toList();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--network",
      paramLabel = "<folder>",
      description = "the network's folder; it replaces the options from --node to --registry")
  private @Nullable Path folder;

  @Option(names = "--chain", description = "with --network: join only this rollup")
  private @Nullable ChainId only;

  @Option(
      names = "--wait",
      defaultValue = "30m",
      converter = Waiting.Limit.class,
      description = "with --network: how long to wait for L1 and the network (${DEFAULT-VALUE})")
  private Duration wait = Duration.ZERO;

  @Mixin private UrlOption network = new UrlOption();

  @Option(names = "--node", description = "the execution client's JSON-RPC")
  private URI url = URI.create("");

  @Option(names = "--op-node", description = "op-node's JSON-RPC; for the OP Stack")
  private @Nullable URI opNode;

  @Option(names = "--sequencer", description = "sequencer-service's HTTP; for the OP Stack")
  private @Nullable URI sequencer;

  @Option(names = "--unsafe-interval", description = "op-conductor's setting, in seconds")
  private @Nullable Integer unsafeInterval;

  @Option(names = "--sequencer-address", description = "the address of the sequencer's signing key")
  private Address sequencerKey = Address.ZERO;

  @Option(names = "--coordinator-address", description = "the address of the coordinator's key")
  private Address coordinator = Address.ZERO;

  @Option(names = "--key-file", description = "the admin's key")
  private Path keyFile = Path.of("");

  @Option(names = "--permit", description = "the signature that 'rollup admit' has printed")
  private @Nullable Signature permit;

  @Option(names = "--registry", description = "the registry's address on L1")
  private Address registryAddress = Address.ZERO;

  @Option(names = "--dry-run", description = "check and print, but send nothing")
  private boolean dryRun;

  @Mixin private EtherLimitOption etherLimit = new EtherLimitOption();
  @Mixin private L1Option l1 = new L1Option();
  @Mixin private ApiKeyOption apiKey = new ApiKeyOption();
  @Mixin private Output output = new Output();

  @Override
  public Integer call() throws IOException {
    var given = spec.commandLine().getParseResult();
    if (folder == null) {
      refuse("give --network, or also ", ONE_ROLLUP, name -> !given.hasMatchedOption(name));
      refuse("only --network takes ", List.of("--chain", "--wait"), given::hasMatchedOption);
      return joinOne();
    }
    refuse("--network cannot be combined with ", NOT_WITH_FOLDER, given::hasMatchedOption);
    var files = new NetworkFolder(folder);
    var otherL1 = Optional.of(l1.url()).filter(_ -> given.hasMatchedOption("--l1"));
    var join = new FolderJoin(files, otherL1, network.url(), output);
    return join.run(Optional.ofNullable(only), etherLimit, dryRun, wait);
  }

  private void refuse(String why, List<String> options, Predicate<String> isWrong) {
    var wrong = options.stream().filter(isWrong).toList();
    if (!wrong.isEmpty()) {
      throw new ParameterException(spec.commandLine(), why + String.join(", ", wrong));
    }
  }

  private int joinOne() throws IOException {
    var key = KeyFiles.read(keyFile);
    var client = new NodeClient("the rollup", "--node", url);
    var registry = new Registry(l1.node(), registryAddress);
    var setup = new RollupSetup(client, registry, key, sequencerKey, coordinator);
    var kind = setup.kind();
    var findings = new ArrayList<>(CheckClientCommand.reading(url));
    if (kind == RollupKind.OP_STACK) {
      findings.addAll(checkOpStack(setup.chain(), client));
    }
    var entry = registry.active(setup.chain());
    entry.ifPresentOrElse(
        it -> setup.plan(it, Optional.ofNullable(permit)), setup::checkBeforeAdmission);
    findings.addAll(setup.findings());

    findings.forEach(output::finding);
    if (!findings.stream().allMatch(Finding::good)) {
      return end(Exit.NO, "nothing was sent. Fix what is BAD, and run this again");
    }
    if (entry.isEmpty() || setup.lacksPermit()) {
      return end(Exit.NO, admission(setup.chain(), kind, key.address()));
    }
    setup.planEtherLimit(etherLimit, output);
    var steps = setup.steps();
    steps.forEach(step -> output.say("will", step));
    if (dryRun) {
      return end(Exit.OK, steps.isEmpty() ? "nothing is missing" : "run this without --dry-run");
    }
    setup.send(output);
    return end(
        Exit.OK,
        kind == RollupKind.OP_STACK
            ? "when 'slots current' lists the rollup, run 'rollup mode on'"
            : "the rollup takes part when L1 has finalized its entry");
  }

  private List<Finding> checkOpStack(ChainId chain, NodeClient rollup) {
    if (opNode == null || sequencer == null) {
      throw new RefusedException("this is an OP Stack chain, so give --op-node and --sequencer");
    }
    var service = new NamedService("the sequencer", sequencer, apiKey.read(), "--sequencer");
    var mode = service.call(client -> client.sequencer().mode());
    var node = new NodeClient("op-node", "--op-node", opNode);
    var findings =
        new ArrayList<>(
            RollupChecks.opStack(
                chain, node, rollup, l1.node(), mode, Optional.ofNullable(unsafeInterval)));
    findings.addAll(
        RollupChecks.partners(
            "sequencer", () -> service.call(it -> it.actuator().health("partners"))));
    OpVersions.warnings(node::call, rollup::call)
        .forEach(it -> findings.add(Finding.warning("version:", it, OpVersions.REMEDY)));
    return findings;
  }

  private String admission(ChainId chain, RollupKind kind, Address admin) {
    return ("ask the network's owner to run: ./superblock rollup admit --chain %d --kind %s --admin %s"
            + " --sequencer-address %s --coordinator-address %s --registry %s"
            + " --endpoint <your sequencer's URL> --node <the owner's node> --key-file <owner.key>"
            + " --l1 <the owner's L1 node>")
        .formatted(chain.value(), kind, admin, sequencerKey, coordinator, registryAddress);
  }

  private int end(int code, String next) {
    output.say("next", next);
    return code;
  }
}
