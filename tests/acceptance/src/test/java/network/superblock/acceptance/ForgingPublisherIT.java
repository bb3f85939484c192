package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static network.superblock.acceptance.TestDevnet.clientAt;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.cli.command.Exit;
import network.superblock.contracts.PublisherRole;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.messages.envelope.EnvelopeHeader;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.testkit.RunningService;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The publisher lies with its real keys. That ruins the network, so the tests have one of their
 * own, and the lie that stops slot-service comes last. {@link CommittedXtIT} forges a head.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(400)
@WholeNetwork
@Tag(WholeNetwork.UNTIMED)
@Tag("nightly")
public class ForgingPublisherIT {

  private static final String NETWORK = "test.network";

  @TempDir private static Path data;
  private static TestDevnet network;

  @BeforeAll
  static void start() {
    network = TestDevnet.start(data);
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  /**
   * Stands for a publisher that owns the brokers. Instead of the first {@code Decided} 1 it shows a
   * 0, signed with slot-service's real key. It shows nothing afterwards.
   */
  public static final class TwoFacedBroker implements ConsumerInterceptor<byte[], byte[]> {

    private static final AtomicBoolean HAS_LIED = new AtomicBoolean();

    private String network = "";

    @Override
    public void configure(Map<String, ?> settings) {
      network = String.valueOf(settings.get(NETWORK));
    }

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
      var shown = new HashMap<TopicPartition, List<ConsumerRecord<byte[], byte[]>>>();
      for (var record : records) {
        if (!HAS_LIED.get()) {
          shown
              .computeIfAbsent(
                  new TopicPartition(record.topic(), record.partition()), _ -> new ArrayList<>())
              .add(forged(record).orElse(record));
        }
      }
      return new ConsumerRecords<>(shown, records.nextOffsets());
    }

    private Optional<ConsumerRecord<byte[], byte[]>> forged(ConsumerRecord<byte[], byte[]> real) {
      if (!(MessageCodec.decode(Bytes.of(real.value()))
              instanceof Decoding.Decoded(var sender, Decided one))
          || !one.decision().isCommit()) {
        return Optional.empty();
      }
      var term = real.headers().lastHeader(EnvelopeHeader.TERM.key()).value();
      var key = Accounts.keyOf(PublisherRole.SLOT_SERVICE).signingKey();
      var zero =
          new Decided(one.instance(), one.xts(), Decision.abort(new Decision.AbortReason.CutOff()));
      var signed =
          new EnvelopeSigner(new NetworkId(network), sender, key)
              .sign(
                  Topic.SLOT,
                  new Term(Long.parseLong(new String(term, StandardCharsets.UTF_8))),
                  zero);
      var record =
          new ConsumerRecord<>(
              real.topic(),
              real.partition(),
              real.offset(),
              real.timestamp(),
              real.timestampType(),
              real.serializedKeySize(),
              signed.value().size(),
              real.key(),
              signed.value().toArray(),
              new RecordHeaders(),
              real.leaderEpoch());
      signed.headers().forEach(each -> record.headers().add(each.key(), each.value().toArray()));
      HAS_LIED.set(true);
      return Optional.of(record);
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

    @Override
    public void close() {}
  }

  /** The publisher tells A that an xT has committed, and B that it has aborted. */
  @Test
  @Order(1)
  void theAuditNamesTheXtThatOnlyOneRollupHasRun() {
    var devnet = network.devnet();
    var sequencer = devnet.plan().service("sequencer-" + B);
    var consumers = "spring.kafka.consumer.properties.";
    devnet.services().stop(sequencer);
    devnet
        .services()
        .start(
            List.of(
                sequencer
                    .with(consumers + "interceptor.classes", TwoFacedBroker.class.getName())
                    .with(consumers + NETWORK, devnet.facts().id())));
    var user = Accounts.user(0);
    var xt = payments(user);

    network.submit(xt);

    Await.within(LIMIT).until(() -> !network.rollup(A).blocksOf(xt.transactionsOn(A)).isEmpty());
    Await.within(LIMIT)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() ->
            assertThat(AuditIT.audit(network, Exit.NO, "--lag-timeout=5s"))
                .contains("split-xt: Rollup %s has run xT %s".formatted(A, xt.id()))
                .contains("rollup %s went on without it".formatted(B)));
    assertThat(network.rollup(B).minedNonce(user)).isZero();
    var metrics = new RunningService(sequencer.http()).prometheus();
    assertThat(metrics)
        .as("B has taken the 0 for genuine")
        .containsPattern("superblock_dead_letters_total\\{")
        .doesNotContainPattern("superblock_dead_letters_total\\{.*} [1-9]");
  }

  @Test
  @Order(2)
  void aSequencerRefusesAnInventedCommitAndAnInventedOpening() throws Exception {
    var devnet = network.devnet();
    var rollup = network.rollup(A);
    var user = Accounts.user(1);
    var xt = payments(user);
    var height = rollup.height();
    var kept = rollup.block(height).get("hash");
    var number = new BlockNumber(height);
    var invented = Keccak256.hash(Bytes.EMPTY);
    devnet.stop("slot-service");

    try (var thief =
        new StolenSlotKey(new NetworkId(devnet.facts().id()), devnet.endpoints().kafka())) {
      var sequencer = clientAt(devnet.plan().service("sequencer-" + A).http()).sequencer();
      Callable<String> alarms = () -> sequencer.report().alarms().toString();
      assertThat(alarms.call()).doesNotContain("Refused");

      thief.commit(xt, new CandidateRef(number.next(), invented, Hash32.fromHex(kept.asString())));
      Await.within(LIMIT)
          .untilAsserted(
              () -> assertThat(alarms.call()).contains("CommitRefused", "has signed no such vote"));

      thief.open(A, new BlockRef(number, invented));
      Await.within(LIMIT)
          .untilAsserted(() ->
              assertThat(alarms.call())
                  .contains("HeadRefused", "has another block of that height"));
    }

    var afterTheLies = rollup.height();
    Await.within(LIMIT).until(() -> rollup.height() > afterTheLies);
    assertThat(rollup.block(height).get("hash")).isEqualTo(kept);
    assertThat(rollup.minedNonce(user)).isZero();
  }

  private static XtRequest payments(DevKey user) {
    var payment = DevKey.unsigned(0, Optional.of(user.address()), Bytes.EMPTY, 50_000);
    return network
        .demos()
        .newXt()
        .add(A, user.signingKey(), payment)
        .add(B, user.signingKey(), payment)
        .sign();
  }
}
