package network.superblock.cli.network;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.network.NetworkSettings.Setting;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.NetworkId;
import network.superblock.service.settings.PostgresUrl;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Validates the options of 'network init', and merges them into the saved settings. */
final class InitOptions {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--name", description = "the network's name, which every signature covers")
  private @Nullable String name;

  @Option(
      names = "--l1",
      paramLabel = "<url>",
      description = "L1's JSON-RPC; the pods use it too, unless secret/l1-url exists")
  private @Nullable URI l1;

  @Option(names = "--kafka", paramLabel = "<host:port>", description = "Kafka's bootstrap servers")
  private @Nullable String kafka;

  @Option(
      names = "--kafka-config",
      paramLabel = "<file>",
      description = "the client properties of Kafka's admin, with a truststore in PEM")
  private @Nullable Path kafkaConfig;

  @Option(
      names = "--kafka-brokers",
      paramLabel = "<count>",
      description = "the number of brokers, if this machine cannot reach them")
  private @Nullable String brokers;

  @Option(
      names = "--postgres",
      paramLabel = "<url>",
      description = {
        "postgresql://user:password@host:5432/database;",
        "the password may be in secret/postgres-password instead"
      })
  private @Nullable String postgres;

  @Option(
      names = "--images",
      paramLabel = "<registry>",
      description = "the container image registry")
  private @Nullable String images;

  @Option(
      names = "--rollup",
      paramLabel = "<chain id>",
      description = "adds a new rollup that the chart runs; you may repeat it")
  private List<ChainId> rollups = new ArrayList<>();

  @Option(
      names = "--owner",
      paramLabel = "<address>",
      description = "a multisig that owns the registry and is the settlement authority")
  private @Nullable Address owner;

  @Option(
      names = "--publisher-funds",
      paramLabel = "<ether>",
      description = "the initial funding of the account that publishes on L1 (0.5)")
  private @Nullable String funds;

  /** Applies the options of 'network init' to the in-memory settings, and returns an L1 client. */
  NodeClient applyTo(NetworkFolder folder, NetworkSettings settings) throws IOException {
    if (name != null) {
      try {
        setOnce(settings, Setting.NAME, "--name", new NetworkId(name));
      } catch (IllegalArgumentException e) {
        throw usage("--name is wrong: " + e.getMessage());
      }
    }
    if (owner != null) {
      if (owner.equals(Address.ZERO)) {
        throw usage("--owner cannot be the zero address");
      }
      setOnce(settings, Setting.OWNER, "--owner", owner);
    }
    var server = "[-\\w.]+:\\d{1,5}";
    set(settings, Setting.KAFKA, kafka, server + "(," + server + ")*", "--kafka takes host:port");
    set(settings, Setting.KAFKA_BROKERS, brokers, "[1-9]\\d{0,3}", "--kafka-brokers takes a count");
    set(settings, Setting.IMAGES, images, "[-\\w.:]+(/[-\\w.]+)*", "--images takes host[/path]");
    set(
        settings,
        Setting.PUBLISHER_FUNDS,
        settings.has(Setting.PUBLISHER_FUNDS) || funds != null ? funds : "0.5",
        "\\d{1,6}(\\.\\d{1,18})?",
        "--publisher-funds takes ether, such as 0.5");
    if (l1 != null) {
      settings.set(Setting.L1, l1);
    }
    if (postgres != null) {
      adoptPostgres(postgres, folder, settings);
    }
    requireAll(settings);
    var node = settings.l1(Optional.empty());
    if (rollups.contains(new ChainId(Long.parseLong(settings.get(Setting.L1_CHAIN))))) {
      throw usage("a --rollup cannot have L1's chain id");
    }
    settings.addRollups(rollups);
    if (kafkaConfig != null) {
      new KafkaAccess(folder, settings).adopt(kafkaConfig);
    }
    return node;
  }

  private void adoptPostgres(String text, NetworkFolder folder, NetworkSettings settings)
      throws IOException {
    PostgresUrl url;
    try {
      url = PostgresUrl.parse("--postgres", text);
    } catch (IllegalArgumentException e) {
      throw usage(String.valueOf(e.getMessage()));
    }
    settings.set(Setting.POSTGRES, url);
    if (url.user().isPresent()) {
      folder.write(folder.secret("postgres-username"), url.user().get());
    }
    if (url.password().isPresent()) {
      folder.write(folder.secret("postgres-password"), url.password().get());
    }
  }

  private void requireAll(NetworkSettings settings) {
    var missing =
        Stream.of(Setting.NAME, Setting.L1, Setting.KAFKA, Setting.POSTGRES, Setting.IMAGES)
            .filter(setting -> !settings.has(setting))
            .map(setting -> "--" + setting.name().toLowerCase(Locale.ROOT))
            .toList();
    if (!missing.isEmpty()) {
      throw usage("a new network needs " + String.join(", ", missing));
    }
  }

  private void set(
      NetworkSettings settings, Setting setting, @Nullable String value, String form, String help) {
    if (value == null) {
      return;
    }
    if (!value.matches(form)) {
      throw usage(help);
    }
    settings.set(setting, value);
  }

  private static void setOnce(
      NetworkSettings settings, Setting setting, String option, Object value) {
    if (settings.has(Setting.REGISTRY)
        && !settings.find(setting).orElse("").equals(value.toString())) {
      throw new RefusedException(option + " cannot change once init has sent a transaction");
    }
    settings.set(setting, value);
  }

  private ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
