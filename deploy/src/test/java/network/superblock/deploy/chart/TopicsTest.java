package network.superblock.deploy.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.deploy.Programs;
import network.superblock.messages.Role;
import network.superblock.messages.Topic;
import network.superblock.service.kafka.TopicProperties;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.unit.DataSize;

/** The topics that the chart's Job creates, its script really run, against the services' own. */
class TopicsTest {

  @TempDir private Path directory = Path.of("");

  private final SortedSet<String> acls = new TreeSet<>();

  private record Created(int partitions, int replicas, Map<String, String> configs) {}

  @Test
  void theTopicsAreThoseThatTheServicesWouldCreate() throws Exception {
    var properties =
        new TopicProperties(
            true,
            (short) 3,
            2,
            Map.of("sbcp.vote", 16, "sbcp.mailbox", 16),
            Duration.ofDays(14),
            DataSize.ofGigabytes(16),
            Duration.ofDays(30));
    assertThat(created(Chart.production())).isEqualTo(definitions(properties));
  }

  @Test
  void theJobLogsInAsTheValuesSay() throws Exception {
    var _ = created(Chart.production());
    assertThat(Files.readAllLines(directory.resolve("client.properties")))
        .containsExactly(
            "security.protocol=SASL_SSL",
            "sasl.mechanism=SCRAM-SHA-512",
            "sasl.jaas.config=login",
            "ssl.truststore.type=PEM",
            "ssl.truststore.location=ca.pem",
            "ssl.keystore.type=PEM",
            "ssl.keystore.location=client.pem");
    assertThat(directory.resolve("client.pem")).hasContent("key\ncertificate\n");
  }

  @Test
  void eachUserMayWhatItsServiceDoes() throws Exception {
    var _ = created(Chart.production());
    var expected = new TreeSet<String>();
    var users = new TreeMap<>(Map.of("sequencer-902", Role.SEQUENCER));
    for (var role : Role.values()) {
      users.put(role == Role.SEQUENCER ? "sequencer-901" : role.wireName(), role);
    }
    for (var user : users.keySet()) {
      var role = users.get(user);
      for (var topic : Topic.values()) {
        expected.add(user + " Describe " + topic.topicName());
        expected.add(user + " Describe " + topic.deadLetterTopicName());
        if (topic.writers().contains(role)) {
          expected.add(user + " Write " + topic.topicName());
        }
        if (!topic.readers().contains(role)) {
          continue;
        }
        expected.add(user + " Read " + topic.topicName());
        expected.add(user + " Write " + topic.deadLetterTopicName());
      }
    }
    for (var group : List.of("slot-service", "sequencer-901", "sequencer-902")) {
      expected.add(group + " Read prefixed group example-mainnet-" + group + "-");
    }
    assertThat(acls).isEqualTo(expected);
  }

  /** Each right that one call of Kafka's tool gives. */
  private static Set<String> rights(String... words) {
    var given = new TreeSet<String>();
    var operation = words[Arrays.asList(words).indexOf("--operation") + 1];
    for (var user : following("--allow-principal", words)) {
      var who = user.replace("User:", "") + " " + operation + " ";
      following("--topic", words).forEach(topic -> given.add(who + topic));
      for (var pattern : following("--resource-pattern-type", words)) {
        following("--group", words).forEach(group -> given.add(who + pattern + " group " + group));
      }
    }
    return given;
  }

  private static List<String> following(String option, String... words) {
    return IntStream.range(1, words.length)
        .filter(at -> words[at - 1].equals(option))
        .mapToObj(at -> words[at])
        .toList();
  }

  /** What the script asks Kafka's tool for, which only writes its arguments down here. */
  private Map<String, Created> created(Chart.Rendered rendered) throws IOException {
    var script =
        rendered
            .of("Job")
            .getFirst()
            .at("/spec/template/spec/containers/0/command/2")
            .asString()
            .replace("/opt/kafka/bin/kafka-topics.sh", "echo")
            .replace("/opt/kafka/bin/kafka-acls.sh", "echo ACL");
    var file = Files.writeString(directory.resolve("create.sh"), script);
    var ended =
        Programs.runAnyway(
            directory,
            List.of(
                "env",
                "BOOTSTRAP_SERVERS=kafka:9092",
                "SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG=login",
                "SPRING_KAFKA_SSL_TRUSTSTORECERTIFICATES=ca",
                "SPRING_KAFKA_SSL_KEYSTOREKEY=key",
                "SPRING_KAFKA_SSL_KEYSTORECERTIFICATECHAIN=certificate",
                "bash",
                file.toString()));
    assertThat(ended.code()).as(ended.output()).isZero();
    var created = new TreeMap<String, Created>();
    for (var line : ended.output().lines().toList()) {
      var words = line.split(" ", -1);
      if (words[0].equals("ACL")) {
        acls.addAll(rights(words));
      } else {
        read(words, created);
      }
    }
    return created;
  }

  private static void read(String[] arguments, Map<String, Created> into) {
    var options = new HashMap<String, String>();
    var configs = new TreeMap<String, String>();
    for (var i = 0; i + 1 < arguments.length; i++) {
      if (arguments[i].equals("--config")) {
        var config = arguments[i + 1].split("=", 2);
        configs.put(config[0], config[1]);
      } else {
        options.put(arguments[i], arguments[i + 1]);
      }
    }
    assertThat(Arrays.asList(arguments)).contains("--create", "--if-not-exists");
    into.put(
        options.get("--topic"),
        new Created(
            Integer.parseInt(options.get("--partitions")),
            Integer.parseInt(options.get("--replication-factor")),
            configs));
  }

  /** As KafkaBroker defines them, which is nobody else's business but this comparison's. */
  private static Map<String, Created> definitions(TopicProperties properties) throws Exception {
    var type = Class.forName("network.superblock.service.kafka.KafkaBroker");
    var constructor = type.getDeclaredConstructors()[0];
    constructor.setAccessible(true);
    var broker = constructor.newInstance(null, properties);
    var define = type.getDeclaredMethod("definitions", Topic.class);
    define.setAccessible(true);
    var definitions = new TreeMap<String, Created>();
    for (var topic : Topic.values()) {
      ((Stream<?>) define.invoke(broker, topic))
          .map(NewTopic.class::cast)
          .forEach(each ->
              definitions.put(
                  each.name(),
                  new Created(
                      each.numPartitions(),
                      each.replicationFactor(),
                      new TreeMap<>(each.configs()))));
    }
    return definitions;
  }
}
