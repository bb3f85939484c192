package network.superblock.bench.admission;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.messages.envelope.SenderKeys;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.queue.XtTraffic;
import network.superblock.service.kafka.TopicsAutoConfiguration;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.xtqueue.RollupDirectory;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.SequencerEndpoints;
import network.superblock.xtqueue.XtHaltSwitch;
import network.superblock.xtqueue.XtQueueApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Runs the real queue service with a registry that needs no L1. */
@Configuration(proxyBeanMethods = false)
@Import({XtQueueApplication.class, TopicsAutoConfiguration.class})
class BenchedQueueService {

  static final NetworkId NETWORK = new NetworkId("bench");
  static final Address MAILBOX = Address.fromHex("0x" + "4d".repeat(20));

  private static final Sender SENDER = new Sender.Publisher(Role.XT_QUEUE_SERVICE, "bench");
  private static final SigningKey KEY =
      SigningKey.fromHex(HexFormat.of().formatHex(Keccak256.hash("queue".getBytes(UTF_8))));

  static ConfigurableApplicationContext start(String kafka, PostgresDatabase database) {
    var settings = new HashMap<String, Object>();
    settings.put("server.port", 0);
    settings.put("superblock.security.profile", "devnet");
    settings.put("superblock.security.limit.per-address", 1_000_000);
    // No xT ever leaves this queue, and a crowded one would limit its new signers.
    settings.put("superblock.queue.max-waiting", 1_000_000);
    settings.put("server.address", "127.0.0.1");
    settings.put("spring.kafka.bootstrap-servers", kafka);
    settings.put("superblock.postgres.url", postgres(database));
    settings.put("superblock.postgres.username", database.user());
    settings.put("superblock.postgres.password", database.password());
    settings.put("superblock.network.id", NETWORK.value());
    settings.put("superblock.network.genesis", Instant.EPOCH.toString());
    settings.put("superblock.network.genesis-hash", "0x" + "11".repeat(32));
    settings.put("superblock.identity.sender", SENDER.id());
    settings.put("superblock.identity.key", KEY.exportHex());
    return ServiceApplication.start(BenchedQueueService.class, XtQueueApplication.NAME, settings);
  }

  private static String postgres(PostgresDatabase database) {
    return "postgresql://%s:%d/%s"
        .formatted(database.host(), database.port().number(), database.name());
  }

  @Bean
  KeyRing keyRing() {
    return new KeyRing() {
      @Override
      public SenderKeys since(long l1Block) {
        return sender -> sender.equals(SENDER) ? Set.of(KEY.address()) : Set.of();
      }

      @Override
      public void refresh() {}
    };
  }

  @Bean
  RollupDirectory rollups() {
    return _ -> RollupDirectory.Registration.ACTIVE;
  }

  @Bean
  RollupMailboxes mailboxes() {
    return _ -> Optional.of(MAILBOX);
  }

  /** The benchmark has no L1 on which anybody could halt xTs. */
  @Bean
  XtHaltSwitch haltSwitch() {
    return () -> XtTraffic.OPEN;
  }

  @Bean
  FundedAccounts sequencer() throws IOException {
    return new FundedAccounts();
  }

  @Bean
  SequencerEndpoints sequencerEndpoints(FundedAccounts sequencer) {
    return _ -> Optional.of(sequencer.endpoint());
  }
}
