package network.superblock.cli.kafka;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UnreachableException;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.KafkaAcl;
import network.superblock.messages.Role;
import network.superblock.messages.Topic;
import network.superblock.messages.TopicLayout;
import network.superblock.protocol.NetworkId;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.config.SaslConfigs;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Prepares Kafka for a network. The Helm chart runs it before each install and upgrade. */
@Command(
    name = "topics",
    description = "Creates the missing Kafka topics, and on request users, ACLs and quotas.")
public final class TopicsCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private KafkaOption kafka = new KafkaOption();

  @Option(
      names = "--replication-factor",
      paramLabel = "<n>",
      description = "replicas of each partition (${DEFAULT-VALUE})")
  private short replicationFactor = 3;

  @Option(
      names = "--min-insync-replicas",
      paramLabel = "<n>",
      description = "replicas that must acknowledge a record (${DEFAULT-VALUE})")
  private int minInsyncReplicas = 2;

  @Option(
      names = "--retention-days",
      paramLabel = "<n>",
      description = "must be longer than L1 takes to finalize (${DEFAULT-VALUE})")
  private int retentionDays = 7;

  @Option(
      names = "--slot-retention-gib",
      paramLabel = "<n>",
      description = "the size of the slot topic (${DEFAULT-VALUE})")
  private int slotRetentionGib = 16;

  @Option(
      names = "--dead-letter-retention-days",
      paramLabel = "<n>",
      description = "how long Kafka keeps refused records (${DEFAULT-VALUE})")
  private int deadLetterRetentionDays = 30;

  @Option(
      names = "--partitions",
      paramLabel = "<n>",
      description = "superblock.network.partitions (${DEFAULT-VALUE})")
  private int partitions = Topic.DEFAULT_PARTITIONS;

  @Option(
      names = "--users",
      paramLabel = "<folder>",
      description = "create a SCRAM user for each service that has a file <user>.jaas here")
  private @Nullable Path logins;

  @Option(
      names = "--acls",
      paramLabel = "<network id>",
      converter = NetworkIdConverter.class,
      description = "give each service's user its rights in this network")
  private @Nullable NetworkId network;

  @Option(
      names = "--rollup-quota-mib",
      paramLabel = "<n>",
      description =
          "with --acls, the MiB per second that a rollup may write; 0 sets no quota (${DEFAULT-VALUE})")
  private int rollupQuotaMib = 32;

  @Option(
      names = "--rollup",
      paramLabel = "<chain id>",
      description = "--users and --acls also cover sequencer-<chain id>; may be repeated")
  private List<ChainId> rollups = new ArrayList<>();

  @Option(
      names = "--print",
      description = "only list the topics and ACLs, for somebody else to create; needs no Kafka")
  private boolean print;

  static final class NetworkIdConverter implements ITypeConverter<NetworkId> {
    @Override
    public NetworkId convert(String text) {
      return new NetworkId(text);
    }
  }

  private record Login(String jaasConfig, String password) {}

  @Override
  public Integer call() throws IOException {
    var out = spec.commandLine().getOut();
    var wanted = layout().definitions();
    if (print) {
      print(wanted, out);
      return Exit.OK;
    }
    var broker = kafka.broker();
    var passwords = logins == null ? Map.<String, Login>of() : passwords(logins);
    var mechanism =
        ScramMechanism.fromMechanismName(
            broker.login().getOrDefault(SaslConfigs.SASL_MECHANISM, ""));
    if (logins != null && mechanism == ScramMechanism.UNKNOWN) {
      throw new RefusedException("--users needs a sasl.mechanism with SCRAM in --kafka-config");
    }
    var present = broker.topics().keySet();
    var missing = wanted.stream().filter(topic -> !present.contains(topic.name())).toList();
    try (var setup = new KafkaSetup(broker)) {
      if (network != null) {
        requireNoOtherNetwork(setup, network);
      }
      setup.create(missing);
      out.printf("created %d of the %d topics%n", missing.size(), wanted.size());
      for (var user : passwords.entrySet()) {
        try {
          setup.setPassword(user.getKey(), mechanism, user.getValue().password());
          out.println("set the password of " + user.getKey());
        } catch (IOException refusal) {
          requireLogin(broker.as(user.getValue().jaasConfig()), user.getKey(), refusal);
          out.println(
              "checked the login of " + user.getKey() + ", which Kafka does not let us set");
        }
      }
      if (network != null) {
        for (var user : users().entrySet()) {
          setup.allow(user.getKey(), KafkaAcl.of(user.getValue(), user.getKey(), network));
          out.println("granted the rights of " + user.getKey());
          if (user.getValue() == Role.SEQUENCER && rollupQuotaMib > 0) {
            limit(setup, user.getKey());
            out.println("set the quotas of " + user.getKey());
          }
        }
      }
    }
    return Exit.OK;
  }

  private void print(List<TopicLayout.Definition> topics, PrintWriter out) {
    for (var topic : topics) {
      out.printf(
          "topic %s partitions=%d replicas=%d", topic.name(), topic.partitions(), topic.replicas());
      topic.configs().forEach((name, value) -> out.printf(" %s=%s", name, value));
      out.println();
    }
    if (network != null) {
      for (var user : users().entrySet()) {
        for (var acl : KafkaAcl.of(user.getValue(), user.getKey(), network)) {
          var name = acl.name() + (acl.resource() == KafkaAcl.Resource.GROUP ? "*" : "");
          out.printf("allow %s %s %s %s%n", user.getKey(), acl.operation(), acl.resource(), name);
        }
      }
    }
  }

  /** Throws unless somebody else, such as a managed Kafka's provider, has created the user. */
  private static void requireLogin(Broker asUser, String user, IOException refusal)
      throws IOException {
    try {
      var _ = asUser.topics();
    } catch (UnreachableException e) {
      throw new IOException(
          "cannot set the password of %s (%s), and it cannot log in. Create the user with the password in %1$s.jaas, or let the admin Alter the cluster"
              .formatted(user, refusal.getMessage()),
          e);
    }
  }

  /**
   * Sets a sequencer's Kafka quotas. It may read as fast as all rollups and the publisher together
   * may write, so that one rollup's flood of records cannot get other sequencers throttled.
   */
  private void limit(KafkaSetup setup, String user) throws IOException {
    var writes = (long) rollupQuotaMib << 20;
    try {
      setup.limit(user, writes, writes * (rollups.size() + 1));
    } catch (IOException e) {
      throw new IOException(
          "cannot set the quotas of %s: %s. The admin needs AlterConfigs on the cluster. If your provider manages quotas, set the quota to 0"
              .formatted(user, e.getMessage()),
          e);
    }
  }

  /**
   * Throws if the Kafka cluster has another network's ACLs. All networks use the same Kafka user
   * names, so setting up a second network would lock the first one out.
   */
  private static void requireNoOtherNetwork(KafkaSetup setup, NetworkId network)
      throws IOException {
    var user = Role.SLOT_SERVICE.wireName();
    List<String> groups;
    try {
      groups = setup.groupsOf(user);
    } catch (IOException e) {
      throw new IOException(
          "cannot read the ACLs: %s. If your provider manages them, omit --acls; --print lists them"
              .formatted(e.getMessage()),
          e);
    }
    var ours = KafkaAcl.of(Role.SLOT_SERVICE, user, network).stream().map(KafkaAcl::name);
    if (!groups.isEmpty() && ours.noneMatch(groups::contains)) {
      throw new RefusedException(
          "this Kafka has the ACLs of another network, for the groups "
              + groups
              + ". Each network needs a Kafka of its own");
    }
  }

  private TopicLayout layout() {
    if (retentionDays < 1 || deadLetterRetentionDays < 1) {
      throw new ParameterException(spec.commandLine(), "a retention must be a day or longer");
    }
    if (rollupQuotaMib < 0) {
      throw new ParameterException(spec.commandLine(), "a quota must not be negative");
    }
    try {
      return new TopicLayout(
          replicationFactor,
          minInsyncReplicas,
          partitions,
          Duration.ofDays(retentionDays),
          (long) slotRetentionGib << 30,
          Duration.ofDays(deadLetterRetentionDays));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private SortedMap<String, Role> users() {
    var users = new TreeMap<String, Role>();
    for (var role : Role.values()) {
      if (role == Role.SEQUENCER) {
        rollups.forEach(chain -> users.put(role.wireName() + "-" + chain.value(), role));
      } else {
        users.put(role.wireName(), role);
      }
    }
    return users;
  }

  private SortedMap<String, Login> passwords(Path folder) throws IOException {
    var passwords = new TreeMap<String, Login>();
    for (var user : users().keySet()) {
      var file = folder.resolve(user + ".jaas");
      if (Files.exists(file)) {
        var jaasConfig = KeyFiles.readText(file);
        passwords.put(user, new Login(jaasConfig, password(user, file, jaasConfig)));
      }
    }
    if (passwords.isEmpty()) {
      throw new RefusedException(folder + " has no file such as slot-service.jaas");
    }
    return passwords;
  }

  /** Reads a user's password from a JAAS file, whose username must match the one in the ACLs. */
  private static String password(String user, Path file, String jaasConfig) {
    return JaasLogin.parse(jaasConfig)
        .filter(login -> login.user().equals(user))
        .orElseThrow(() ->
            new RefusedException(
                "%s must be a sasl.jaas.config with username=\"%s\" and a password"
                    .formatted(file, user)))
        .password();
  }
}
