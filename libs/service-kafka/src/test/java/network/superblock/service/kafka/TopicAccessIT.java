package network.superblock.service.kafka;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import network.superblock.embedded.Port;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.service.lifecycle.Failures;
import network.superblock.testkit.ScramUsers;
import network.superblock.testkit.TestNetwork;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;

/** A broker that asks who comes, and lets each service do what it needs and nothing else. */
@Timeout(180)
@Tag("acceptance")
class TopicAccessIT {

  private static final Duration SOON = Duration.ofSeconds(30);
  private static final byte[] RECORD = {1};

  private static EmbeddedKafka kafka;

  @BeforeAll
  static void start() throws Exception {
    var users =
        Stream.concat(Arrays.stream(Role.values()).map(Role::wireName), Stream.of("admin"))
            .collect(toMap(user -> user, TopicAccessIT::passwordOf));
    kafka = EmbeddedKafka.start(ScramUsers.broker(users));
    try (var topics =
        new KafkaBroker(settings("admin"), ClientFactory.TOPICS, Topic.DEFAULT_PARTITIONS)) {
      awaitResponse(topics::open);
    }
    var acls =
        Arrays.stream(Role.values())
            .flatMap(role -> TopicAcls.of(role, role.wireName(), TestNetwork.ID).stream())
            .toList();
    try (var admin = Admin.create(settings("admin").admin())) {
      awaitResponse(() -> admin.createAcls(acls).all().get());
      // The broker learns of the ACLs a little after the controller has confirmed them.
      awaitResponse(() ->
          assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get()).containsAll(acls));
    }
    try (var producer = producer("admin")) {
      for (var topic : Topic.values()) {
        producer.send(new ProducerRecord<>(topic.topicName(), 0, null, RECORD)).get();
      }
    }
  }

  @AfterAll
  static void stop() {
    kafka.close();
  }

  @ParameterizedTest
  @EnumSource
  void eachServiceWritesWhereTheTableSays(Role role) throws Exception {
    var written = new ArrayList<String>();
    try (var producer = producer(role.wireName())) {
      for (var topic : names()) {
        if (may(() -> producer.send(new ProducerRecord<>(topic, 0, RECORD, RECORD)).get())) {
          written.add(topic);
        }
      }
    }
    var expected = new ArrayList<String>();
    for (var topic : Topic.values()) {
      if (topic.writers().contains(role)) {
        expected.add(topic.topicName());
      }
      if (topic.readers().contains(role)) {
        expected.add(topic.deadLetterTopicName());
      }
    }
    assertThat(written).containsExactlyInAnyOrderElementsOf(expected);
  }

  @ParameterizedTest
  @EnumSource
  void eachServiceReadsWhatTheTableSays(Role role) throws Exception {
    var read = new ArrayList<Topic>();
    for (var topic : Topic.values()) {
      try (var consumer = consumer(role.wireName(), Optional.empty())) {
        consumer.assign(List.of(new TopicPartition(topic.topicName(), 0)));
        consumer.seekToBeginning(consumer.assignment());
        if (may(() -> consumer.poll(SOON).isEmpty())) {
          read.add(topic);
        }
      }
    }
    assertThat(read)
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Topic.values()).filter(topic -> topic.readers().contains(role)).toList());
  }

  @Test
  void aGroupIsItsServicesOwn() throws Exception {

    assertThat(joins("slot-service", "test-slot-service-slots")).isTrue();
    assertThat(joins("slot-service", "test-block-store-service-blocks")).isFalse();
  }

  @Test
  void everyServiceSeesWhetherTheTopicsAreThere() throws Exception {
    for (var role : Role.values()) {
      try (var broker =
          new KafkaBroker(
              settings(role.wireName()), ClientFactory.TOPICS, Topic.DEFAULT_PARTITIONS)) {
        awaitResponse(broker::open);
        awaitResponse(broker::probe);
      }
    }
  }

  @Test
  void aSequencerMayNotWriteTheSlotTopicAndIsToldWhatIsMissing() throws Exception {
    try (var producer = producer("sequencer")) {
      assertThatThrownBy(() ->
              producer.send(new ProducerRecord<>(Topic.SLOT.topicName(), 0, null, RECORD)).get())
          .satisfies(refused ->
              assertThat(Failures.describe(refused))
                  .contains("TopicAuthorizationException", "sbcp.slot", "lacks an ACL")
                  .contains("docs/operators/security.md"));
    }
  }

  @Test
  void saysWhatToDoWhenItCannotComeIn() {
    var servers = kafka.bootstrapServers();
    awaitResponse(() ->
        assertThat(reasonAt(servers, ScramUsers.client("sequencer", "wrong")))
            .contains("SaslAuthenticationException", "check the user, the password"));
    assertThat(
            reasonAt(
                servers,
                Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "SCRAM-SHA-512")))
        .contains("sasl.jaas.config is missing");
    assertThat(reasonAt("127.0.0.1:" + Port.findFree().number(), Map.of()))
        .contains("check that the brokers run");
    assertThat(reasonAt("nonsense", Map.of())).contains("check spring.kafka.bootstrap-servers");
  }

  /** Asks again, as services do: each time they give Kafka three seconds. */
  private static void awaitResponse(ThrowingRunnable request) {
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptionsMatching(
            e -> e instanceof TimeoutException || e.getCause() instanceof RetriableException)
        .untilAsserted(request);
  }

  private static String reasonAt(String servers, Map<String, String> login) {
    try (var broker =
        new KafkaBroker(settings(servers, login), ClientFactory.TOPICS, Topic.DEFAULT_PARTITIONS)) {
      broker.open();
      throw new AssertionError("it came in");
    } catch (Exception e) {
      return Failures.describe(e);
    }
  }

  private static boolean joins(String user, String group) throws Exception {
    try (var consumer = consumer(user, Optional.of(group))) {
      consumer.subscribe(List.of(Topic.SUPERBLOCK.topicName()));
      return may(() -> consumer.poll(SOON).isEmpty());
    }
  }

  /** Something that Kafka may refuse. */
  private interface Attempt {
    Object run() throws Exception;
  }

  private static boolean may(Attempt attempt) throws Exception {
    try {
      attempt.run();
      return true;
    } catch (AuthorizationException _) {
      return false;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof AuthorizationException) {
        return false;
      }
      throw e;
    }
  }

  private static List<String> names() {
    return Stream.of(Topic.values())
        .flatMap(topic -> Stream.of(topic.topicName(), topic.deadLetterTopicName()))
        .toList();
  }

  private static KafkaProducer<byte[], byte[]> producer(String user) {
    return new KafkaProducer<>(settings(user).producer("test", SOON, 1));
  }

  private static KafkaConsumer<byte[], byte[]> consumer(String user, Optional<String> group) {
    var settings = new HashMap<>(settings(user).consumer("test"));
    settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    // Closing a consumer waits for its last fetch.
    settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 20);
    group.ifPresent(name -> settings.put(ConsumerConfig.GROUP_ID_CONFIG, name));
    return new KafkaConsumer<>(settings);
  }

  private static ClientSettings settings(String user) {
    return settings(kafka.bootstrapServers(), ScramUsers.client(user, passwordOf(user)));
  }

  private static ClientSettings settings(String servers, Map<String, String> login) {
    var properties = new KafkaProperties();
    properties.getProperties().putAll(login);
    KafkaConnectionDetails connection = () -> List.of(servers);
    return new ClientSettings(properties, connection, new Sender.Sequencer(new ChainId(77777)));
  }

  private static String passwordOf(String user) {
    return user + "-secret";
  }
}
