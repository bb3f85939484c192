package network.superblock.cli.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.Waiting;
import network.superblock.cli.network.KeysCommand.RoleOption;
import network.superblock.cli.network.NetworkSettings.Setting;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a new network's keys, L1 contracts and installation files. */
@Command(
    name = "init",
    description = {
      "Makes a network's keys, sets up its contracts on L1, and writes its Secret and Helm values.",
      "It shows its plan and the funds that it needs, and sends nothing without --yes.",
      "The folder remembers the options. You can run it again after any failure."
    })
public final class InitCommand implements Callable<Integer> {

  @Command(name = "network", description = "Sets up a network.", subcommands = InitCommand.class)
  public static final class Group {}

  @Parameters(paramLabel = "<folder>", description = "holds the network's keys and settings")
  private Path root = Path.of("");

  @Mixin private InitOptions options = new InitOptions();

  @Option(names = "--yes", description = "send the plan's transactions")
  private boolean yes;

  @Option(
      names = "--wait",
      defaultValue = "30m",
      converter = Waiting.Limit.class,
      description = "how long to wait until L1 has finalized the setup (${DEFAULT-VALUE})")
  private Duration wait = Duration.ZERO;

  @Mixin private Output output = new Output();

  @Override
  public Integer call() throws IOException {
    var folder = new NetworkFolder(root);
    // Refuse a newer format before taking the lock, which changes the folder.
    var _ = new NetworkSettings(folder);
    try (var _ = folder.lock()) {
      var settings = new NetworkSettings(folder);
      var l1 = options.applyTo(folder, settings);
      if (!settings.has(Setting.GENESIS_HASH)) {
        settings.set(Setting.GENESIS_HASH, "0x" + NetworkFolder.randomHex());
      }
      settings.save();
      createFiles(folder, settings);
      return settings.has(Setting.COMPLETE)
          ? finish(folder, settings, l1)
          : setUp(folder, settings, l1);
    }
  }

  private static void createFiles(NetworkFolder folder, NetworkSettings settings)
      throws IOException {
    folder.writeIfMissing(folder.file(".gitignore"), "*\n");
    // Generate keys only until the contracts are deployed. After that, a missing key file means a
    // lost key, and a newly generated key would not match the one registered on L1.
    if (!settings.has(Setting.REGISTRY)) {
      folder.keyOrNew(folder.ownerKey());
      folder.keyOrNew(folder.secret("publisher.key"));
      for (var role : PublisherRole.values()) {
        folder.keyOrNew(folder.secret(L1Setup.service(role) + ".key"));
      }
    }
    if (!Files.exists(folder.secret("api-keys"))) {
      var roles = List.of(RoleOption.SUBMIT, RoleOption.OPERATE);
      folder.write(
          folder.secret("api-keys"),
          apiKey(folder, folder.file("operator.key"), "operator", roles)
              + apiKey(folder, folder.secret("test-api-key"), "test", List.of(RoleOption.SUBMIT))
              + apiKey(
                  folder,
                  folder.secret("relayer-service.api-key"),
                  "relayer",
                  List.of(RoleOption.SUBMIT, RoleOption.RELAY)));
    }
    for (var chain : settings.rollups()) {
      new NewRollup(folder, chain).create();
    }
    var kafka = new KafkaAccess(folder, settings);
    var missing = new ArrayList<>(kafka.createLogins());
    if (!settings.has(Setting.REGISTRY)) {
      // Only the first run of 'network init' requires files with the Postgres credentials, because
      // the operator may later move them to a separate Kubernetes Secret.
      Stream.of("postgres-username", "postgres-password")
          .filter(folder::lacks)
          .forEach(missing::add);
    }
    if (!missing.isEmpty()) {
      throw new RefusedException(
          "put these files into %s, and run this again: %s"
              .formatted(folder.file("secret"), String.join(", ", missing)));
    }
    if (!settings.has(Setting.KAFKA_BROKERS)) {
      settings.set(Setting.KAFKA_BROKERS, kafka.countBrokers());
      settings.save();
    }
  }

  private static String apiKey(NetworkFolder folder, Path file, String name, List<RoleOption> roles)
      throws IOException {
    folder.writeIfMissing(file, KeysCommand.newApiKey());
    return KeysCommand.apiKeyLine(name, roles, KeyFiles.readText(file).strip()) + "\n";
  }

  private int setUp(NetworkFolder folder, NetworkSettings settings, NodeClient l1)
      throws IOException {
    var deployer = KeyFiles.read(folder.ownerKey()).address();
    if (settings.has(Setting.DEPLOYER) && !settings.address(Setting.DEPLOYER).equals(deployer)) {
      throw new RefusedException(
          folder.ownerKey() + " must be the key of " + settings.get(Setting.DEPLOYER));
    }
    if (yes) {
      Waiting.forPending(l1, deployer, output);
    }
    var plan = new L1Setup(folder, settings, l1);
    if (!plan.steps().isEmpty()) {
      show(plan, settings, l1);
      var shortfall = plan.shortfall();
      shortfall.ifPresent(text -> output.say("funds", text));
      if (shortfall.isPresent() || !yes) {
        var first = shortfall.isPresent() ? "send the funds, then " : "";
        output.say("next", first + "run: superblock network init " + root + " --yes");
        return Exit.NO;
      }
      plan.send(output);
      plan = new L1Setup(folder, settings, l1);
      if (!plan.steps().isEmpty()) {
        throw new RefusedException("L1 does not show all transactions yet. Run this again");
      }
    }
    settings.set(Setting.DEPLOYED, true);
    var batch = folder.file("init.safe.json");
    if (!plan.multisigCalls().isEmpty()) {
      settings.save();
      var registry = new Registry(l1, settings.address(Setting.REGISTRY));
      output.say("next", SafeBatch.write(batch, registry, plan.multisigCalls()));
      return Exit.NO;
    }
    Files.deleteIfExists(batch);
    // Wait until L1 has finalized the setup. The services read only finalized blocks, so a Helm
    // install before then would time out.
    output.say("waiting", "until L1 has finalized the setup; Ethereum takes about 15 minutes");
    if (!Waiting.until(wait, plan::isFinal)) {
      output.say("next", "all transactions are sent, but --wait has expired. Run this again");
      return Exit.NO;
    }
    settings.set(Setting.COMPLETE, true);
    settings.save();
    return finish(folder, settings, l1);
  }

  private void show(L1Setup plan, NetworkSettings settings, NodeClient l1) {
    output.say(
        "network",
        "%s on the L1 chain %s, with the rollups %s"
            .formatted(
                settings.get(Setting.NAME), settings.get(Setting.L1_CHAIN), settings.rollups()));
    plan.steps().forEach(step -> output.say("will", step));
    plan.multisigCalls().forEach(call -> output.say("multisig", "will " + call.what()));
    settings
        .find(Setting.OWNER)
        .filter(owner -> l1.codeAt(Address.fromHex(owner)).isEmpty())
        .ifPresent(owner ->
            output.say(
                "warning", "--owner " + owner + " is not a contract on this chain. Check it"));
  }

  private int finish(NetworkFolder folder, NetworkSettings settings, NodeClient l1)
      throws IOException {
    for (var contract : List.of(Setting.REGISTRY, Setting.SETTLEMENT)) {
      if (l1.codeAt(settings.address(contract)).isEmpty()) {
        throw L1Setup.missing(settings.address(contract));
      }
    }
    var l1Url = folder.secret("l1-url");
    folder.writeIfMissing(l1Url, settings.get(Setting.L1));
    if (!KeyFiles.readText(l1Url).strip().equals(settings.get(Setting.L1))) {
      output.say("note", "the pods reach L1 at the URL in " + l1Url + ", which differs from --l1");
    }
    var genesis = Instant.parse(settings.get(Setting.GENESIS));
    var slots = L1Slots.check(l1, genesis, L1Setup.SLOT_DURATION);
    if (slots.good()) {
      output.say("slots", slots.what());
    } else {
      output.say("warning", "%s %s: %s".formatted(slots.subject(), slots.what(), slots.remedy()));
    }
    ChartValues.write(folder, settings);
    folder.writeSecret();
    output.say("wrote", folder.file("secret.yaml") + " and " + folder.file("values.yaml"));
    output.say("note", "back up " + root + ": nobody can replace its keys");
    output.say("next", "kubectl apply --server-side -f " + folder.file("secret.yaml"));
    output.say(
        "next",
        "helm upgrade --install superblock helm/superblock --wait --timeout 15m -f "
            + folder.file("values.yaml"));
    if (!settings.rollups().isEmpty()) {
      output.say("next", "kubectl port-forward svc/superblock-console 8080 &");
      output.say("next", "superblock rollup join --network " + root + " --ether-per-hour <ether>");
    }
    return Exit.OK;
  }
}
