package network.superblock.cli.rollup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import network.superblock.cli.StubResponses;
import network.superblock.cli.Terminal;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.network.NewNetwork;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.SharedContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.GethL1;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Runs 'rollup join --network' on real nodes. Only the services' responses are canned. */
@Tag("acceptance")
class FolderJoinIT {

  private static final ChainId CHAIN = new ChainId(901);

  @TempDir private Path directory;
  @AutoClose private final EthereumNode l2Node = NewNetwork.anvil(CHAIN.value());
  private final NodeClient l2 = new NodeClient(l2Node.rpc());
  @AutoClose private NewNetwork network;

  @BeforeEach
  void start() throws IOException {
    network = new NewNetwork(directory);
    serve();
  }

  private void moveL1ToGeth(Instant glamsterdam) throws IOException {
    network.close();
    network = NewNetwork.onGeth(directory, glamsterdam);
    serve();
  }

  private void serve() {
    network.proxy.nodes.put("/rpc/901", l2Node.rpc());
    network.proxy.canned.put("/api/v1/rollups", StubResponses.registry());
  }

  @Test
  void admitsAndJoinsAndChangesKeysUnderGlamsterdam() throws IOException {
    moveL1ToGeth(GethL1.GLAMSTERDAM);
    // At twice this price, geth would refuse to deploy the registry.
    network.geth().raiseBaseFeeTo(Wei.of(35_000_000_000L));
    admitsAndJoinsAndWaitsForTheNetwork(() -> {});
  }

  @Test
  @Tag("nightly")
  void admitsAndJoinsAndChangesKeysBeforeGlamsterdam() throws IOException {
    moveL1ToGeth(GethL1.OSAKA);
    admitsAndJoinsAndWaitsForTheNetwork(() -> {});
  }

  @Test
  @Tag("nightly")
  void admitsAndJoinsAndChangesKeysIfGlamsterdamActivatesAfterInit() throws IOException {
    moveL1ToGeth(Instant.now().plus(Duration.ofDays(1)));
    admitsAndJoinsAndWaitsForTheNetwork(network.geth()::activateGlamsterdam);
  }

  @Test
  void initAsksForTheFundsToAdmitEachRollupUnderGlamsterdam() throws IOException {
    moveL1ToGeth(GethL1.GLAMSTERDAM);

    var forOne = network.askForFunds("--rollup 901");
    var forTwo = network.askForFunds("--rollup 902");

    // It asks for four times the price, and an admission needs more than 3 million gas.
    assertThat(forTwo).isGreaterThan(forOne.plus(network.l1.gasPrice().times(4 * 3_000_000)));
  }

  /** Gives each account on L1 only the funds that a command asks for. */
  private void admitsAndJoinsAndWaitsForTheNetwork(Runnable afterInit) throws IOException {
    var asked = network.askForFunds("--rollup 901");
    network.geth().fund(network.address("owner.key"), asked);
    assertThat(join("").err()).contains("has not finished");
    network.complete();
    afterInit.run();
    assertThat(join("").out()).contains("BAD  901 admin needs funds", "nothing was sent");
    applyGenesis();
    assertThat(join(" --dry-run").out()).contains("will register the rollup 901");
    assertThat(network.registry().rollups()).isEmpty();

    assertThat(join("").out()).contains("waiting until L1 has finalized", "--wait has expired");

    assertHasJoined();
    var sent = network.l1.minedNonce(network.address("owner.key"));
    theNetworkHasBlock(1);
    assertThat(join("").out()).contains("waiting until the network has verified");
    theNetworkHasBlock(100);
    assertThat(join("").code()).isZero();
    assertThat(network.l1.minedNonce(network.address("owner.key"))).isEqualTo(sent);

    var owner = KeyFiles.read(directory.resolve("owner.key"));
    network.l1.transact(owner, network.registry().address(), RegistryContract.deactivate(CHAIN));
    assertThat(join("").out()).contains("was deactivated");
    assertThat(network.registry().active(CHAIN)).isEmpty();
    assertThat(join(" --chain 901").code()).isZero();
    assertHasJoined();

    Files.writeString(directory.resolve("secret/sequencer-901.key.next"), "11".repeat(32));
    var admin = network.address("rollup-901.admin.key");
    var lacking = Pattern.compile("at least (\\d+) wei to " + admin).matcher(join("").out());
    assertThat(lacking.find()).isTrue();
    network.geth().fund(admin, new Wei(new BigInteger(lacking.group(1))));
    assertThat(join("").out()).contains("BAD  901 registry names other keys", "nothing was sent");
    assertThat(join(" --chain 901").code()).isZero();
    assertThat(network.registry().active(CHAIN).orElseThrow().sequencer())
        .isEqualTo(network.address("secret/sequencer-901.key.next"));
  }

  @Test
  void aMultisigGetsTheAdmissionAsAFile() throws IOException {
    network.prepare("--rollup 901 --owner " + NewNetwork.MULTISIG);
    assertThat(network.init("--yes").code()).isEqualTo(Exit.NO);
    network.sendAsMultisig("init.safe.json");
    network.complete();
    applyGenesis();
    theNetworkHasBlock(100);

    assertThat(join("").code()).isEqualTo(Exit.NO);
    network.sendAsMultisig("join.safe.json");

    assertThat(join("").code()).isZero();
    assertHasJoined();
  }

  @Test
  void choosesATokensLimitWithTheFoldersKeys() throws IOException {
    network.prepare("--rollup 901");
    network.complete();
    applyGenesis();
    var mailbox = MailboxContract.address(network.address("owner.key"));
    theNetworkHasBlock(100);
    assertThat(join("").code()).isZero();
    network.proxy.canned.put(
        "/api/v1/rollups", StubResponses.registry(StubResponses.rollup(901, true, true, mailbox)));
    var token = Address.fromHex("70".repeat(20));
    var limit =
        "rollup limit --per-hour 7 --network %s --url %s --token %s"
            .formatted(directory, network.proxy.url(), token);

    assertThat(Terminal.run(limit.split(" ")).err()).contains("give --home");
    assertThat(Terminal.run((limit + " --home 902").split(" ")).code()).isZero();

    var contracts = AppContracts.newest(mailbox);
    var home = new ChainId(902);
    var book = BridgeContract.bookOf(home, contracts.wrapperOf(home, token));
    assertThat(l2.read(contracts.bridge(), book).limit()).isEqualTo(7);
  }

  @Test
  void takesEitherAFolderOrOneRollupsOptions() {
    assertThat(join(" --node http://a").err()).contains("--network cannot be combined with --node");
    assertThat(Terminal.run("rollup", "join", "--node", "http://a").err())
        .contains("give --network, or also --sequencer-address");
  }

  private void assertHasJoined() throws IOException {
    var mailbox = MailboxContract.address(network.address("owner.key"));
    var registry = network.registry();
    assertThat(network.read("values.yaml")).contains(mailbox.toString());
    assertThat(registry.active(CHAIN).orElseThrow())
        .returns(l2.genesis(), RegisteredRollup::anchor)
        .returns(mailbox, RegisteredRollup::mailbox)
        .returns(network.address("secret/sequencer-901.key"), RegisteredRollup::sequencer)
        .returns("http://superblock-sequencer-901:8080", RegisteredRollup::endpoint);
    assertThat(network.l1.read(registry.address(), RegistryContract.verificationWaived(CHAIN)))
        .isFalse();
    assertThat(l2.read(mailbox, MailboxContract.coordinator()))
        .isEqualTo(network.address("secret/sequencer-901.coordinator.key"));
    assertThat(SharedContract.of(mailbox)).noneMatch(it -> l2.codeAt(it.address()).isEmpty());
  }

  private void applyGenesis() throws IOException {
    var genesis = JsonMapper.shared().readTree(network.read("secret/rollup-901.genesis.json"));
    for (var account : genesis.required("alloc").properties()) {
      var _ = l2.call("anvil_setBalance", account.getKey(), account.getValue().get("balance"));
    }
  }

  private void theNetworkHasBlock(int number) {
    var canned = network.proxy.canned;
    canned.put(
        "/api/v1/rollups",
        StubResponses.registry(StubResponses.rollup(901, true, true, Address.ZERO)));
    canned.put("/api/v1/chains/901/blocks", StubResponses.page(StubResponses.block(901, number)));
  }

  private Terminal.Said join(String more) {
    var words =
        "rollup join --ether-per-hour 100 --wait 0s --network "
            + directory
            + " --url "
            + network.proxy.url();
    return Terminal.run((words + more).split(" "));
  }
}
