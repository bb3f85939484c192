package network.superblock.cli.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.web3j.protocol.core.DefaultBlockParameterName.LATEST;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.superblock.cli.Terminal;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.network.NetworkSettings.Setting;
import network.superblock.contracts.PublisherKey;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.SettlementContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Bytes;
import network.superblock.testkit.SharedKafka;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("acceptance")
class InitCommandIT {

  /** There are two contracts, five keys and one transfer. */
  private static final int TRANSACTIONS = 8;

  private static final BigInteger HALF_AN_ETHER = new BigInteger("500000000000000000");

  @TempDir private Path directory;
  @AutoClose private NewNetwork network;
  private NodeClient l1;

  @BeforeEach
  void start() throws IOException {
    network = new NewNetwork(directory.resolve("net"));
    l1 = network.l1;
  }

  @Test
  void theFundsThatItAsksForBuyAWholeNetwork() throws IOException {
    var madeByHand = Files.createDirectories(network.root.resolve("secret"));
    var plan =
        network.plan(
            "--kafka " + SharedKafka.topicsOf(getClass()).bootstrapServers() + " --rollup 901");
    var owner = network.address("owner.key");
    assertThat(plan.code()).isEqualTo(Exit.NO);
    assertThat(network.init("--yes").out()).contains("funds send").doesNotContain("sent 0x");
    var asked = Pattern.compile("send (\\S+) ether to " + owner).matcher(plan.out());
    assertThat(asked.find()).as(plan.toString()).isTrue();
    var wei = new BigDecimal(asked.group(1)).movePointRight(18).toBigInteger();
    var _ = l1.call("anvil_setBalance", owner.toString(), "0x" + wei.toString(16));
    assertThat(network.init("").out()).contains("will deploy").doesNotContain("funds send");
    assertThat(l1.minedNonce(owner)).isZero();

    var done = network.init("--yes");

    assertThat(done.code()).as(done.toString()).isZero();
    assertIsSetUp(TRANSACTIONS);
    var settings = network.settings();
    assertThat(network.read("values.yaml"))
        .contains("replicationFactor: 1, minInsyncReplicas: 1 }", "runClients: true")
        .contains(
            "egressPorts: [" + network.proxy.port() + "]",
            "postgresql://db:5432/superblock" + NewNetwork.TLS)
        .contains(settings.get(Setting.REGISTRY), settings.get(Setting.GENESIS_HASH))
        .doesNotContain("sendXt");
    var blockTime = l1.call("eth_getBlockByNumber", "0x0", false).required("timestamp").asString();
    assertThat(Instant.parse(settings.get(Setting.GENESIS)).getEpochSecond() % 12)
        .isEqualTo(Long.decode(blockTime) % 12);
    var secret = secret();
    assertThat(secret)
        .containsEntry("postgres-password", "p@ss+word")
        .containsKeys("rollup-901.genesis.json", "verifier-901.jwt", "test.key", "api-keys")
        .doesNotContainKeys("owner.key", "operator.key", "rollup-901.admin.key");
    assertThat(secret).containsKey("relayer-service.api-key");
    assertThat(secret.get("api-keys")).contains("relayer submit,relay ");
    var shown = plan + " " + done + network.read("values.yaml");
    secret.forEach((name, value) ->
        assertThat(name.equals("postgres-username") || !shown.contains(value.strip()))
            .as(name)
            .isTrue());
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(madeByHand)))
        .isEqualTo("rwx------");
    try (var files = Files.walk(network.root)) {
      for (var file :
          files.filter(Files::isRegularFile).filter(it -> !it.endsWith(".lock")).toList()) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
            .as(file.toString())
            .isEqualTo("rw-------");
      }
    }
  }

  @Test
  void sendsNothingTwiceIfEachRunDiesRightAfterSending() throws IOException {
    network.prepare("");
    var owner = network.address("owner.key");
    network.proxy.losesResponses.set(true);
    for (var run = 1; run <= TRANSACTIONS; run++) {
      assertThat(network.init("--yes").err()).contains("the response is lost");
      var sent = run;
      await().until(() -> l1.minedNonce(owner) == sent);
    }

    network.complete();

    assertIsSetUp(TRANSACTIONS);
  }

  @Test
  void waitsForAPendingTransaction() throws IOException {
    network.prepare("");
    var _ = l1.call("evm_setAutomine", false);
    network.proxy.losesResponses.set(true);
    assertThat(network.init("--yes").err()).contains("the response is lost");
    network.proxy.losesResponses.set(false);
    network.proxy.requests.clear();

    var again = CompletableFuture.supplyAsync(() -> network.init("--yes"));
    await()
        .until(
            () -> network.proxy.requests.stream().filter(it -> it.contains("pending")).count() > 1);
    var _ = l1.call("evm_mine");
    var _ = l1.call("evm_setAutomine", true);

    assertThat(again).succeedsWithin(Duration.ofMinutes(1)).returns(0, Terminal.Said::code);
    assertIsSetUp(TRANSACTIONS);
  }

  @Test
  void goesOnAfterTheOperatorHasCancelledATransaction() throws IOException {
    network.prepare("");
    var _ = l1.call("evm_setAutomine", false);
    network.proxy.losesResponses.set(true);
    assertThat(network.init("--yes").err()).contains("the response is lost");
    network.proxy.losesResponses.set(false);
    var _ = l1.call("anvil_dropAllTransactions");
    var _ = l1.call("evm_setAutomine", true);
    var key = KeyFiles.read(network.root.resolve("owner.key"));
    l1.transact(key, key.address(), Bytes.EMPTY);

    network.complete();

    assertIsSetUp(TRANSACTIONS + 1);
  }

  @Test
  void aLaterRunAddsARollupAndUndoesNothing() throws IOException {
    network.prepare("--rollup 901");
    Files.writeString(network.root.resolve("secret/l1-url"), "http://a:8546,https://b/token\n");
    network.complete();
    var before = secret();
    var key = KeyFiles.read(network.root.resolve("owner.key"));
    var leaked =
        new PublisherKey(PublisherRole.SLOT_SERVICE, network.address("secret/slot-service.key"));
    l1.transact(key, network.registry().address(), RegistryContract.removePublisherKey(leaked));
    var _ = l1.call("anvil_setBalance", network.address("secret/publisher.key").toString(), "0x0");
    Files.writeString(network.root.resolve("secret/slot-service.key.old"), "old");

    assertThat(network.init("--rollup 902 --yes").code()).isZero();

    assertThat(l1.minedNonce(key.address())).isEqualTo(TRANSACTIONS + 1);
    assertThat(secret())
        .containsAllEntriesOf(before)
        .containsEntry("l1-url", "http://a:8546,https://b/token")
        .containsKey("sequencer-902.key")
        .doesNotContainKey("slot-service.key.old");
    assertThat(network.read("values.yaml"))
        .contains("\"901\": {", "\"902\": {", "sendXt: true", "egressPorts: [443, 8546]")
        .contains("replicationFactor: 3, minInsyncReplicas: 2");
  }

  @Test
  void writesTheValuesOnlyOnceTheKeysAreFinal() throws IOException {
    try (var slow = new NewNetwork(directory.resolve("slow"), 1)) {
      slow.prepare("");

      assertThat(slow.init("--yes --wait 0s").out()).contains("--wait has expired");
      assertThat(slow.root.resolve("values.yaml")).doesNotExist();

      var _ = slow.l1.call("anvil_mine", 2);
      assertThat(slow.init("--wait 0s").code()).isZero();
      assertThat(slow.l1.minedNonce(slow.address("owner.key"))).isEqualTo(TRANSACTIONS);
    }
  }

  @Test
  void keepsTheLastCopyOfALostKey() throws IOException {
    network.prepare("");
    network.complete();
    Files.delete(network.root.resolve("secret/publisher.key"));

    assertThat(network.init("").err()).contains("publisher.key is missing");
    assertThat(secret()).containsKey("publisher.key");

    Files.delete(network.root.resolve("secret.yaml"));
    network.complete();
    assertThat(secret()).doesNotContainKey("publisher.key");
  }

  @Test
  void refusesAnotherChainAndAnotherName() throws IOException {
    network.prepare("");
    network.complete();
    assertThat(network.init("--name other").err()).contains("--name cannot change");
    try (var other = NewNetwork.anvil(5)) {
      assertThat(network.init("--yes --l1 " + other.rpc()).err()).contains("is on the chain 1");
      network.complete();
      var _ = new NodeClient(other.rpc()).call("anvil_setChainId", 1);
      assertThat(network.init("--yes --l1 " + other.rpc()).err()).contains("L1 has no contract");
    }
  }

  @Test
  void aMultisigGetsItsTransactionsAsAFile() throws IOException {
    network.prepare("--owner " + NewNetwork.MULTISIG);
    assertThat(network.init("").out()).contains("is not a contract on this chain");
    assertThat(network.init("--yes").out()).contains("init.safe.json");
    assertThat(network.init("--yes").code()).isEqualTo(Exit.NO);
    var publisher = network.read("secret/publisher.key");
    Files.writeString(network.root.resolve("secret/publisher.key"), "11".repeat(32));
    assertThat(network.init("--yes").err()).contains("is not the publisher");
    Files.writeString(network.root.resolve("secret/publisher.key"), publisher);

    network.sendAsMultisig("init.safe.json");
    network.complete();

    assertIsSetUp(3);
    assertThat(network.root.resolve("init.safe.json")).doesNotExist();
    assertThat(network.registry().owner()).isEqualTo(NewNetwork.MULTISIG);
    var settlement = network.settings().address(Setting.SETTLEMENT);
    assertThat(l1.read(settlement, SettlementContract.settlementAuthority()))
        .isEqualTo(NewNetwork.MULTISIG);
  }

  @Test
  void makesAScramLoginForEachUser() throws IOException {
    var login = "x.ScramLoginModule required username=\"admin\" password=\"s3cret\";";
    var config = directory.resolve("admin.properties");
    var properties = "security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-256\nsasl.jaas.config=";
    Files.writeString(config, properties + login);
    assertThat(network.plan("--kafka k:9093 --kafka-brokers 2 --kafka-config " + config).err())
        .contains("kafka-ca.crt");
    var certificate = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
    var authority = Files.writeString(directory.resolve("ca.pem"), "a private key\n" + certificate);
    var truststore = "\nssl.truststore.type=PEM\nssl.truststore.location=" + authority;
    Files.writeString(config, properties + login + truststore);
    NewNetwork.fund(l1, network.address("owner.key"));

    assertThat(network.init("--yes --rollup 901 --kafka-config " + config).code()).isZero();

    var secret = secret();
    assertThat(secret)
        .containsEntry("admin.jaas", login)
        .containsEntry("kafka-ca.crt", certificate);
    assertThat(secret.get("sequencer-901.jaas"))
        .matches(".*username=\"sequencer-901\" password=\"\\w{64}\";");
    assertThat(secret.get("p2p-gateway.jaas")).contains("username=\"p2p-gateway\"");
    assertThat(network.read("values.yaml"))
        .contains("protocol: SASL_SSL", "saslMechanism: SCRAM-SHA-256")
        .contains("replicationFactor: 2, minInsyncReplicas: 1, acls: true, users: true");
  }

  @Test
  void explainsWrongOptionsWithoutShowingAPassword() {
    assertThat(network.init("--name a").err())
        .contains("needs --l1, --kafka, --postgres, --images");
    var said = network.init("--postgres postgresql://db/superblock?sslpassword=s3cret");
    assertThat(said.code()).isEqualTo(Exit.USAGE);
    assertThat(said.err()).contains("--postgres takes").doesNotContain("s3cret");
  }

  private void assertIsSetUp(int transactions) throws IOException {
    var publisher = network.address("secret/publisher.key");
    var settings = network.settings();
    var settlement = settings.address(Setting.SETTLEMENT);
    assertThat(l1.minedNonce(network.address("owner.key"))).isEqualTo(transactions);
    assertThat(l1.balance(publisher, LATEST).amount()).isEqualTo(HALF_AN_ETHER);
    assertThat(l1.read(settlement, SettlementContract.publisher())).isEqualTo(publisher);
    assertThat(l1.read(settlement, SettlementContract.head()).hash())
        .hasToString(settings.get(Setting.GENESIS_HASH));
    assertThat(l1.read(network.registry().address(), RegistryContract.publisherKeys()))
        .hasSize(5)
        .contains(
            new PublisherKey(
                PublisherRole.XT_QUEUE_SERVICE, network.address("secret/xt-queue-service.key")));
  }

  private Map<String, String> secret() throws IOException {
    return Pattern.compile("  \"(.+)\": \"(.*)\"")
        .matcher(network.read("secret.yaml"))
        .results()
        .collect(
            Collectors.toMap(
                it -> it.group(1),
                it -> new String(Base64.getDecoder().decode(it.group(2)), UTF_8)));
  }
}
