package network.superblock.cli.rollup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.api.sequencer.Mode;
import network.superblock.api.sequencer.ModeReport;
import network.superblock.cli.NodeProxy;
import network.superblock.cli.StubResponses;
import network.superblock.cli.Terminal;
import network.superblock.cli.command.Exit;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.L1Deployment;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.SharedContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.Mining;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Runs the commands on two anvils. Only the services' and op-node's responses are canned. */
@Tag("acceptance")
class RollupCommandsIT {

  private static final ChainId CHAIN = new ChainId(7);
  private static final ChainId PARTNER = new ChainId(8);
  private static final SigningKey OWNER = SigningKey.fromHex("11".repeat(32));
  private static final SigningKey ADMIN = SigningKey.fromHex("22".repeat(32));
  private static final SigningKey STRANGER = SigningKey.fromHex("33".repeat(32));
  private static final Address COORDINATOR = Address.fromHex("c0".repeat(20));
  private static final Address MAILBOX = MailboxContract.address(OWNER.address());
  private static final Address BRIDGE = BridgeContract.address(MAILBOX);
  private static final Address OLD_BRIDGE = AppContracts.all(MAILBOX).getFirst().bridge();
  private static final String KEYS =
      " --sequencer-address 0x" + "5e".repeat(20) + " --coordinator-address " + COORDINATOR;

  @TempDir private Path directory;
  @AutoClose private final EthereumNode l1Node = anvil(1);
  @AutoClose private final EthereumNode l2Node = anvil(CHAIN.value());
  private final NodeClient l1 = new NodeClient(l1Node.rpc());
  private final NodeClient l2 = new NodeClient(l2Node.rpc());

  /** These are the responses by path, or by method for JSON-RPC. */
  private final Map<String, String> canned = new ConcurrentHashMap<>();

  private HttpServer server;
  private Address registry;

  @BeforeEach
  void start() throws IOException {
    fund(l1, OWNER.address());
    fund(l1, ADMIN.address());
    fund(l2, ADMIN.address());
    fund(l2, COORDINATOR);
    var _ = l1.call("anvil_impersonateAccount", OWNER.address().toString());
    // An estimate on block 0 is too low, because the registry stores the block's number.
    var creation = RegistryContract.creation(OWNER.address());
    l1.awaitSuccess(l1.sendAs(OWNER.address(), Optional.empty(), creation, 10_000_000));
    registry = L1Deployment.by(OWNER.address()).registry();
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aRollupJoinsResumesAPairAndLeaves() throws IOException {
    assertThat(join(ADMIN, "").out())
        .contains("rollup admit --chain 7 --kind STANDALONE --admin " + ADMIN.address());
    var permit = permit("standalone");
    assertThat(permit("standalone")).isEqualTo(permit);
    var isWaived = RegistryContract.verificationWaived(new ChainId(7));
    assertThat(l1.read(registry, isWaived)).isFalse();
    assertThat(permit("standalone --unverified")).isEqualTo(permit("standalone"));
    assertThat(l1.read(registry, isWaived)).isTrue();
    assertThat(l1.read(registry, RegistryContract.rollups()))
        .singleElement()
        .returns(MAILBOX, RegisteredRollup::mailbox);

    assertThat(join(ADMIN, "").out()).contains("rollup admit").doesNotContain("sent");
    assertThat(join(STRANGER, permit).out())
        .contains("BAD  registry names the admin", "BAD  mailbox");
    assertThat(join(ADMIN, permit + " --dry-run").out()).contains("will deploy", "will activate");
    var _ = l2.call("anvil_setBalance", ADMIN.address().toString(), "0x1");
    assertThat(join(ADMIN, permit).out()).contains("BAD  admin needs funds");
    assertThat(l2.codeAt(MAILBOX).isEmpty()).isTrue();
    assertThat(l2.codeAt(Permit2.ADDRESS).isEmpty()).isTrue();
    fund(l2, ADMIN.address());

    assertThat(join(ADMIN, permit).code()).isZero();
    assertThat(SharedContract.of(MAILBOX)).noneMatch(it -> l2.codeAt(it.address()).isEmpty());
    assertThat(l2.codeAt(Permit2.ADDRESS).isEmpty()).isFalse();
    assertThat(l2.codeAt(OLD_BRIDGE).isEmpty()).as("a new rollup lacks version 1").isTrue();
    assertThat(l2.read(MAILBOX, MailboxContract.admin())).isEqualTo(ADMIN.address());
    assertThat(l2.read(MAILBOX, MailboxContract.coordinator())).isEqualTo(COORDINATOR);
    assertThat(join(ADMIN, ""))
        .returns(0, Terminal.Said::code)
        .extracting(Terminal.Said::out)
        .asString()
        .doesNotContain("will");

    resumes();
    leaves();
    assertThat(join(ADMIN, permit("standalone")).code()).isZero();
    assertThat(l2.read(MAILBOX, MailboxContract.coordinator())).isEqualTo(COORDINATOR);
  }

  @Test
  void anOpRollupKeepsItsCoordinatorUntilItsLastXtIsFinal() throws IOException {
    assertThat(join(ADMIN, permit("standalone")).code()).isZero();
    l1.transact(OWNER, registry, RegistryContract.deactivate(CHAIN));
    l2.call("anvil_mine", 100);
    permit("op_stack");
    var next = new BlockNumber(l2.height()).next();
    var begin = MailboxContract.begin(next, new XtId(Hash32.ZERO), Set.of(), List.of());
    l2.call("anvil_impersonateAccount", COORDINATOR.toString());
    l2.awaitSuccess(l2.sendAs(COORDINATOR, Optional.of(MAILBOX), begin, 100_000));
    theNetworkSees(false);
    var leave = "leave --chain 7 --node " + l2Node.rpc() + " --url " + url() + onL1();

    assertThat(run(leave, ADMIN).out()).contains("its last xT, in block " + next.value());
    assertThat(l2.read(MAILBOX, MailboxContract.coordinator())).isEqualTo(COORDINATOR);

    l2.call("anvil_mine", 100);
    assertThat(run(leave, ADMIN).code()).isZero();
    assertThat(l2.read(MAILBOX, MailboxContract.coordinator())).isEqualTo(Address.ZERO);
  }

  @Test
  void lockedFundsStopALeaveAndADeficitStopsAReset() throws IOException {
    try (var partnerNode = anvil(PARTNER.value());
        var network = new NodeProxy()) {
      assertThat(join(ADMIN, permit("standalone")).code()).isZero();
      var partner = joinPartner(partnerNode);
      network.canned.put(
          "/api/v1/rollups", StubResponses.registry(StubResponses.rollup(7, true, true, MAILBOX)));
      network.canned.put("/api/v1/rollups/suspended-pairs", "[{'chainIds':[7,8],'resetBy':[]}]");
      network.nodes.put("/rpc/7", l2Node.rpc());
      var leave = "leave --chain 7 --url " + network.url() + onL1();
      var reset = "reset-roots --partner 8 --node " + l2Node.rpc() + " --url " + network.url();

      assertThat(run(leave, OWNER).err()).contains("cannot read the bridge of rollup 8", "--force");
      assertThat(run(reset, ADMIN).err()).contains("cannot read the bridge of rollup 8", "--force");
      assertThat(run(reset + " --partner-node " + l1Node.rpc(), ADMIN).err())
          .contains("has the chain 1");

      network.nodes.put("/rpc/8", partnerNode.rpc());
      lockEther(partner, BRIDGE, CHAIN, 3);
      mintEther(l2, BRIDGE, PARTNER, 5);
      mintEther(partner, BRIDGE, CHAIN, 7);
      assertThat(run(leave, ADMIN).err())
          .contains(
              "Rollup 8 has locked 0.000000000000000003 ether for rollup 7",
              "Rollup 7 has locked 0.000000000000000007 ether for rollup 8",
              "--force");
      assertThat(l1.read(registry, RegistryContract.rollups())).allMatch(RegisteredRollup::active);
      assertThat(run(reset, ADMIN).err())
          .contains(
              "of rollup 8 has a deficit of 2 towards rollup 7",
              "of rollup 7 has a deficit of 7 towards rollup 8",
              "rollup fill");
      assertThat(l2.read(MAILBOX, MailboxContract.resets(PARTNER))).isZero();

      lockEther(partner, BRIDGE, CHAIN, 2);
      lockEther(l2, BRIDGE, PARTNER, 8);
      // The surplus in the newest version covers no deficit in version 1.
      deployVersion1(partner);
      mintEther(partner, OLD_BRIDGE, CHAIN, 1);
      assertThat(run(reset, ADMIN).err())
          .contains("has a deficit of 1 towards rollup 8 in version 1 of the bridge");
      assertThat(run(leave, ADMIN).err())
          .contains("0.000000000000000001 ether for rollup 8 in version 1 of the bridge");
      deployVersion1(l2);
      lockEther(l2, OLD_BRIDGE, PARTNER, 1);
      assertThat(run(reset, ADMIN).code()).isZero();
      assertThat(l2.read(MAILBOX, MailboxContract.resets(PARTNER))).isOne();
      assertThat(run(leave + " --force", OWNER).err()).contains("Deactivated");
    }
  }

  @Test
  void aLeaveStopsDepositsBeforeItCallsL1() throws IOException {
    try (var partnerNode = anvil(PARTNER.value());
        var network = new NodeProxy()) {
      assertThat(join(ADMIN, permit("standalone")).code()).isZero();
      var _ = joinPartner(partnerNode);
      deployVersion1(l2);
      network.canned.put(
          "/api/v1/rollups", StubResponses.registry(StubResponses.rollup(7, true, true, MAILBOX)));
      network.nodes.put("/rpc/8", partnerNode.rpc());
      var leave = "leave --chain 7 --url " + network.url() + onL1();
      assertThat(run(leave, ADMIN).err()).contains("cannot stop the deposits to rollup 7");
      network.nodes.put("/rpc/7", l2Node.rpc());
      assertThat(run(leave, OWNER).err()).contains("Rollup 7 still takes deposits");

      // The partner has not run its leg of this deposit yet, so only the rollup itself shows it.
      mintEther(l2, BRIDGE, PARTNER, 5);
      lockEther(l2, BRIDGE, PARTNER, 1);
      assertThat(run(leave, ADMIN).err())
          .contains("Rollup 8 has locked 0.000000000000000005 ether for rollup 7");

      assertThat(l1.read(registry, RegistryContract.rollups())).allMatch(RegisteredRollup::active);
      for (var version : AppContracts.all(MAILBOX)) {
        var wrapper = version.wrapperOf(PARTNER, Address.ZERO);
        assertThat(l2.read(version.bridge(), BridgeContract.bookOf(PARTNER, wrapper)).limit())
            .isZero();
      }
      assertThat(l2.read(BRIDGE, BridgeContract.etherLimit())).isZero();
      assertThat(l2.read(BRIDGE, BridgeContract.bookOf(PARTNER, Address.ZERO)).limit())
          .as("the rollup's own ether may still come home")
          .isPositive();
      var height = l2.height();
      assertThat(run(leave, ADMIN).err()).doesNotContain("Stopped");
      assertThat(run(leave, OWNER).err()).doesNotContain("still takes deposits");
      assertThat(l2.height()).isEqualTo(height);
    }
  }

  @Test
  void aRollupWithoutFundsIsDeactivatedOnceItTakesNoDeposits() throws IOException {
    try (var partnerNode = anvil(PARTNER.value());
        var network = new NodeProxy()) {
      assertThat(join(ADMIN, permit("standalone")).code()).isZero();
      var _ = joinPartner(partnerNode);
      l2.transact(ADMIN, BRIDGE, BridgeContract.setUnlimitedByDefault(true));
      network.canned.put(
          "/api/v1/rollups", StubResponses.registry(StubResponses.rollup(7, true, true, MAILBOX)));
      network.nodes.put("/rpc/8", partnerNode.rpc());

      var leave = "leave --chain 7 --node " + l2Node.rpc() + " --url " + network.url() + onL1();

      assertThat(run(leave, ADMIN).err()).containsSubsequence("Stopped", "Deactivated");
      assertThat(l2.read(BRIDGE, BridgeContract.unlimitedByDefault())).isFalse();
    }
  }

  /** Sets the rollup up as release 0.2.0 does. */
  private void joinAsReleased(String permit) {
    l2.transact(ADMIN, Create2Deployer.ADDRESS, MailboxContract.deployment(OWNER.address()));
    var signature = Bytes.fromHex(permit.replace(" --permit ", ""));
    l2.transact(ADMIN, MAILBOX, MailboxContract.activate(COORDINATOR, signature));
    for (var contract : SharedContract.of(MAILBOX)) {
      if (!List.of(BRIDGE, OrdersContract.address(MAILBOX)).contains(contract.address())) {
        l2.transact(ADMIN, contract.deployer(), contract.deployment());
      }
    }
    deployVersion1(l2);
  }

  private static void deployVersion1(NodeClient node) {
    SharedContract.ofVersion1(MAILBOX)
        .forEach(it -> node.transact(ADMIN, it.deployer(), it.deployment()));
  }

  @Test
  void joiningAgainAddsTheNewestVersionAndAsksOnceForEthersLimit() throws IOException {
    var permit = permit("standalone");
    assertThat(joinAsGiven(ADMIN, permit))
        .returns(Exit.USAGE, Terminal.Said::code)
        .extracting(Terminal.Said::err)
        .asString()
        .contains("nothing was sent", "--ether-per-hour none");
    for (var wrong : List.of("0", "1000000000000000000", "1,5")) {
      assertThat(joinAsGiven(ADMIN, permit + " --ether-per-hour " + wrong).err())
          .contains("not wei");
    }
    assertThat(l2.height()).isZero();

    joinAsReleased(permit);
    var height = l2.height();
    assertThat(joinAsGiven(ADMIN, "").code()).isEqualTo(Exit.USAGE);
    assertThat(l2.height()).isEqualTo(height);

    assertThat(joinAsGiven(ADMIN, " --ether-per-hour 0.5").lines())
        .filteredOn(line -> line.startsWith("sent"))
        .satisfiesExactly(
            line -> assertThat(line).contains("deploy the orders contract"),
            line -> assertThat(line).contains("deploy the token bridge"),
            line -> assertThat(line).contains("set ether's hourly limit to 0.5"));
    assertThat(joinAsGiven(ADMIN, "").code()).isZero();
    assertThat(join(ADMIN, "").out()).contains("keeps its limit").doesNotContain("sent");
    assertThat(l2.read(BRIDGE, BridgeContract.etherLimit())).isEqualTo("500000000000000000");
  }

  private NodeClient joinPartner(EthereumNode node) throws IOException {
    var partner = new NodeClient(node.rpc());
    fund(partner, ADMIN.address());
    fund(partner, COORDINATOR);
    var options = " --node " + node.rpc() + KEYS + onL1();
    var admit = "admit --json --kind standalone --chain 8 --endpoint http://b --admin ";
    var permit = permitIn(run(admit + ADMIN.address() + options, OWNER));
    assertThat(run("join --ether-per-hour none" + options + permit, ADMIN).code()).isZero();
    return partner;
  }

  private static void lockEther(NodeClient node, Address bridge, ChainId peer, long wei) {
    var fill = BridgeContract.fill(peer, Address.ZERO, BigInteger.valueOf(wei));
    node.transact(ADMIN, node.nextNonce(ADMIN.address()), Optional.of(bridge), Wei.of(wei), fill);
  }

  /** Mints wrapped ether without locking any, as half of an xT does. */
  private static void mintEther(NodeClient node, Address bridge, ChainId home, long wei) {
    var proxy =
        node.read(CallRouterContract.address(MAILBOX), CallRouterContract.proxyOf(home, bridge));
    fund(node, proxy);
    var _ = node.call("anvil_impersonateAccount", proxy.toString());
    for (var call :
        BridgeContract.firstTransferFrom(
            home, Address.ZERO, "Ether", "ETH", BigInteger.valueOf(wei), STRANGER.address())) {
      node.awaitSuccess(node.sendAs(proxy, Optional.of(bridge), call, 500_000));
    }
  }

  /** A run that failed after the deployment leaves the same state as this stranger does. */
  @Test
  void goesOnFromADeployedMailboxAndChangesKeys() throws IOException {
    fund(l2, STRANGER.address());
    l2.transact(STRANGER, Create2Deployer.ADDRESS, MailboxContract.deployment(OWNER.address()));
    var _ = l2.call("anvil_setCode", Permit2.ADDRESS.toString(), "0x00");

    var activation = permit("standalone");
    assertThat(join(ADMIN, activation).out())
        .contains("to activate", "to deploy the call router")
        .doesNotContain("deploy the mailbox", "Permit2");

    var next = Address.fromHex("c1".repeat(20));
    fund(l2, next);
    var keys = KEYS.replace(COORDINATOR.toString(), next.toString());
    var rotate = "join --node " + l2Node.rpc() + keys + onL1();
    var asked = run(rotate, ADMIN);
    assertThat(asked.code()).isEqualTo(Exit.NO);
    assertThat(asked.out()).contains("rollup admit", "--coordinator-address " + next);
    assertThat(run(rotate + activation, ADMIN).out())
        .contains("BAD  mailbox needs the owner's permit");
    assertThat(l1.read(registry, RegistryContract.rollups()).getFirst().coordinator())
        .isEqualTo(COORDINATOR);

    var admitted = admit("standalone", keys, OWNER);
    assertThat(admitted.out()).contains(COORDINATOR.toString(), next.toString(), "another channel");
    assertThat(run(rotate + permitIn(admitted), ADMIN).code()).isZero();
    assertThat(l2.read(MAILBOX, MailboxContract.coordinator())).isEqualTo(next);
    assertThat(l1.read(registry, RegistryContract.rollups()).getFirst().coordinator())
        .isEqualTo(next);
  }

  @Test
  void theOwnerAdmitsNoForgedMailboxAndNoUnfinalizedAnchor() throws IOException {
    assertThat(admit("op_stack --anchor 5", OWNER).err()).contains("the finalized block 0");
    assertThat(admit("standalone", STRANGER).err()).contains("names the key of " + OWNER.address());
    // The first storage slot holds the registry's owner, which is now a multisig.
    var multisig = AbiWord.of(STRANGER.address()).toString();
    var _ = l1.call("anvil_setStorageAt", registry.toString(), "0x0", multisig);
    assertThat(admit("standalone", OWNER).out())
        .contains("the registry's owner " + STRANGER.address());
    assertThat(directory.resolve("admit-7.safe.json")).content().contains("register the rollup 7");
    var _ = l2.call("anvil_setCode", MAILBOX.toString(), "0x00");
    assertThat(admit("standalone", OWNER).err()).contains("is not the network's mailbox");
    assertThat(l1.read(registry, RegistryContract.rollups())).isEmpty();
  }

  @Test
  void checksOpNodeTheSequencerAndOpConductor() throws IOException {
    var _ = l2.call("anvil_setCode", "0x4200000000000000000000000000000000000015", "0x00");
    assertThat(join(ADMIN, "").err()).contains("give --op-node and --sequencer");
    var programs = " --op-node " + url() + " --sequencer " + url();
    canned.put("/actuator/health/partners", "{'status':'UP','details':{'unreachable':{}}}");
    canned.put("admin_conductorEnabled", "true");
    canned.put("optimism_version", "'v1.19.2-'");
    canned.put("optimism_rollupConfig", "{'l2_chain_id':8,'block_time':2}");
    canned.put(
        "optimism_syncStatus", "{'unsafe_l2':{'timestamp':9000},'safe_l2':{'timestamp':10}}");
    canned.put("/api/v1/sequencer/mode", mode(1, 0));
    assertThat(join(ADMIN, programs).lines()).filteredOn(line -> line.startsWith("BAD")).hasSize(6);

    canned.put("optimism_rollupConfig", "{'l2_chain_id':7,'block_time':2,'isthmus_time':0}");
    canned.put("optimism_syncStatus", syncStatus(0, 48));
    canned.put("/api/v1/sequencer/mode", mode(2, 4));
    assertThat(join(ADMIN, programs).out())
        .doesNotContain("BAD")
        .contains("--kind OP_STACK", "WARN version: op-node reports the version 1.19.2")
        .contains("WARN client runs under op-conductor, and does not report its peers");
    assertThat(join(ADMIN, programs + " --unsafe-interval 5").out()).contains("BAD  op-conductor");
    assertThat(join(ADMIN, programs + " --unsafe-interval 6").out())
        .doesNotContain("BAD")
        .contains("--kind OP_STACK");

    canned.put(
        "/actuator/health/partners",
        "{'status':'UP','details':{'unreachable':{'8':'connection refused'}}}");
    assertThat(join(ADMIN, programs).out())
        .contains("WARN sequencer cannot finish an xT with rollup 8", "connection refused");

    canned.put("optimism_syncStatus", syncStatus(0, 36));
    assertThat(join(ADMIN, programs).out())
        .contains("BAD  op-node keeps its L1 origin 36 s deep", "--sequencer.l1-confs");
    canned.put("optimism_syncStatus", syncStatus(1_000_000, 48));
    assertThat(join(ADMIN, programs).out()).contains("BAD  op-node has the L1 origin 1000000");

    // This code responds to each call with true.
    var _ = l2.call("anvil_setCode", Deposit.L1_BLOCK.toString(), "0x60015f5260205ff3");
    assertThat(join(ADMIN, programs).out()).contains("BAD  chain has a custom gas token");
  }

  @Test
  void aClientUnderOpConductorNeedsPeers() {
    var client = new NodeClient(URI.create(url()));

    canned.put("net_peerCount", "'0x0'");
    assertThat(RollupChecks.peers(client).good()).isFalse();
    canned.put("net_peerCount", "'0x2'");
    assertThat(RollupChecks.peers(client).isOk()).isTrue();
  }

  private String syncStatus(long origin, long secondsAfterL1Genesis) {
    return ("{'unsafe_l2':{'timestamp':90,'l1origin':{'number':%d}},'safe_l2':{'timestamp':10},"
            + "'head_l1':{'timestamp':%d}}")
        .formatted(origin, l1.timestampOf(0).getEpochSecond() + secondsAfterL1Genesis);
  }

  @Test
  void aChainIdThatJavaScriptWouldRoundIsRefusedBeforeItHasAGenesis() {
    var accounts = " --admin " + ADMIN.address() + " --coordinator-address " + COORDINATOR;
    assertThat(
            Terminal.run(("rollup genesis --chain 9007199254740992" + accounts).split(" ")).err())
        .contains("below 2^53");
  }

  @Test
  void aGenesisFundsTheAdminAndTheCoordinator() {
    var accounts = " --admin " + ADMIN.address() + " --coordinator-address " + COORDINATOR;
    var said = Terminal.run(("rollup genesis --chain 7" + accounts).split(" "));

    var genesis = JsonMapper.shared().readTree(said.out());
    assertThat(genesis.at("/config/chainId").asLong()).isEqualTo(7);
    assertThat(genesis.at("/alloc/" + ADMIN.address() + "/balance").asString())
        .isEqualTo("0x33b2e3c9fd0803ce8000000");
    assertThat(genesis.at("/alloc/" + COORDINATOR + "/balance").asString())
        .isEqualTo("0x3635c9adc5dea00000");
    assertThat(genesis.at("/alloc/" + Create2Deployer.ADDRESS + "/code").asString())
        .isEqualTo(Create2Deployer.CODE.toString());
  }

  private void resumes() throws IOException {
    var resetRoots = "reset-roots --partner 8 --node " + l2Node.rpc() + " --url " + url();
    theNetworkSees(true);
    canned.put("/api/v1/rollups/suspended-pairs", "[{'chainIds':[7,9],'resetBy':[]}]");
    assertThat(run(resetRoots, ADMIN).err()).contains("is not suspended");
    canned.put("/api/v1/rollups/suspended-pairs", "[{'chainIds':[7,8],'resetBy':[]}]");
    assertThat(run(resetRoots, OWNER).err()).contains("only the admin");
    assertThat(run(resetRoots + " --force", ADMIN).out()).contains("the admin of 8 runs");
    canned.put("/api/v1/rollups/suspended-pairs", "[{'chainIds':[7,8],'resetBy':[7]}]");
    assertThat(run(resetRoots, ADMIN).code()).isZero();
    assertThat(l2.read(MAILBOX, MailboxContract.resets(PARTNER))).isOne();
  }

  private void leaves() throws IOException {
    var leave = "leave --chain 7 --url " + url() + onL1();
    assertThat(run(leave, STRANGER).err()).contains("only the admin");
    assertThat(run(leave, ADMIN).code()).isEqualTo(Exit.NO);
    assertThat(l1.read(registry, RegistryContract.rollups()).getFirst().active()).isFalse();
    var onRollup = leave + " --node " + l2Node.rpc();
    assertThat(run(onRollup, ADMIN).code()).isEqualTo(Exit.NO);
    theNetworkSees(false);
    assertThat(run(leave, OWNER).out()).contains("its admin runs this command too");
    assertThat(run(onRollup, OWNER).err()).contains("only the mailbox's admin");
    assertThat(run(leave + " --node " + l1Node.rpc(), ADMIN).err()).contains("has the chain 1");
    assertThat(l2.read(MAILBOX, MailboxContract.coordinator())).isEqualTo(COORDINATOR);

    assertThat(run(onRollup, ADMIN).code()).isZero();

    assertThat(l2.read(MAILBOX, MailboxContract.coordinator())).isEqualTo(Address.ZERO);
    var height = l2.height();
    assertThat(run(onRollup, ADMIN).code()).isZero();
    assertThat(l2.height()).isEqualTo(height);
  }

  private static String mode(long blockTime, long calls) {
    var times = List.of(new ModeReport.Times("other", calls, 1, 1, 1));
    return StubResponses.json(
        new ModeReport(
            Mode.OFF, Instant.EPOCH, Optional.empty(), blockTime, 48, times, Optional.empty()));
  }

  private void theNetworkSees(boolean inSlot) {
    canned.put(
        "/api/v1/rollups", StubResponses.registry(StubResponses.rollup(7, false, inSlot, MAILBOX)));
  }

  private Terminal.Said join(SigningKey key, String more) throws IOException {
    return joinAsGiven(key, " --ether-per-hour 100" + more);
  }

  private Terminal.Said joinAsGiven(SigningKey key, String more) throws IOException {
    return run("join --node " + l2Node.rpc() + KEYS + onL1() + more, key);
  }

  private Terminal.Said admit(String kind, SigningKey key) throws IOException {
    return admit(kind, KEYS, key);
  }

  private Terminal.Said admit(String kind, String keys, SigningKey key) throws IOException {
    var rollup =
        " --chain 7 --endpoint http://a --admin " + ADMIN.address() + " --node " + l2Node.rpc();
    return run("admit --json --kind " + kind + rollup + keys + onL1(), key);
  }

  private String permit(String kind) throws IOException {
    return permitIn(admit(kind, OWNER));
  }

  private static String permitIn(Terminal.Said said) {
    assertThat(said.code()).as(said.err()).isZero();
    var permit = JsonMapper.shared().readTree(said.out()).path("permit");
    return permit.isMissingNode() ? "" : " --permit " + permit.asString();
  }

  private Terminal.Said run(String command, SigningKey key) throws IOException {
    var file = Files.writeString(directory.resolve("key"), key.exportHex());
    return Terminal.run(("rollup " + command + " --key-file " + file).split(" "));
  }

  private String onL1() {
    return " --registry " + registry + " --l1 " + l1Node.rpc();
  }

  private String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void respond(HttpExchange exchange) throws IOException {
    var body = canned.get(exchange.getRequestURI().getPath());
    if (body == null) {
      var call = JsonMapper.shared().readTree(exchange.getRequestBody());
      body =
          "{'jsonrpc':'2.0','id':%s,'result':%s}"
              .formatted(call.get("id"), canned.get(call.get("method").asString()));
    }
    StubResponses.send(exchange, 200, body.replace('\'', '"'));
  }

  private static void fund(NodeClient node, Address account) {
    var _ = node.call("anvil_setBalance", account.toString(), "0xde0b6b3a7640000");
  }

  private static EthereumNode anvil(long chain) {
    return EthereumNode.start(NodeOptions.l2(chain).mining(new Mining.EveryTransaction()));
  }
}
