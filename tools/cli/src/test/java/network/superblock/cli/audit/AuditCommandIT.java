package network.superblock.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.web3j.protocol.core.DefaultBlockParameterName.LATEST;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import network.superblock.cli.NodeProxy;
import network.superblock.cli.StubResponses;
import network.superblock.cli.SuperblockCli;
import network.superblock.cli.Terminal;
import network.superblock.cli.command.Exit;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.L1Deployment;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.SettlementContract;
import network.superblock.contracts.SharedContract;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.superblock.HeadDomain;
import network.superblock.protocol.superblock.Publication;
import network.superblock.protocol.superblock.Superblock;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;

/** Audits three anvils with the real contracts. The test is their publisher and sequencers. */
@Tag("acceptance")
class AuditCommandIT {

  private static final ChainId A = new ChainId(7);
  private static final ChainId OP = new ChainId(8);
  private static final NetworkId NETWORK = new NetworkId("audited");
  private static final SigningKey KEY = SigningKey.fromHex("11".repeat(32));
  private static final Address OWNER = KEY.address();
  private static final L1Deployment ON_L1 = L1Deployment.by(OWNER);
  private static final Address MAILBOX = L1Deployment.createdBy(OWNER, 0);
  private static final Address BRIDGE = BridgeContract.address(MAILBOX);
  private static final Address OLD_BRIDGE = AppContracts.all(MAILBOX).getFirst().bridge();
  private static final Address ETHER = Address.ZERO;
  private static final XtId X = new XtId(AbiWord.of(0xaaaa));
  private static final XtId Y = new XtId(AbiWord.of(0xbbbb));
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @AutoClose private final Chain l1 = new Chain(new ChainId(1));
  @AutoClose private final Chain a = new Chain(A);
  @AutoClose private final Chain op = new Chain(OP);
  @TempDir Path directory;
  private long slot;

  private static final class Chain implements AutoCloseable {
    final ChainId id;
    final EthereumNode node;
    final NodeClient rpc;

    Chain(ChainId id) {
      this.id = id;
      node = EthereumNode.start(NodeOptions.l2(id.value()));
      rpc = new NodeClient(node.rpc());
      var _ = rpc.call("anvil_setBalance", OWNER.toString(), "0xde0b6b3a76400000");
      var _ = rpc.call("anvil_impersonateAccount", OWNER.toString());
    }

    /** Mines a block with one call, or with a creation if {@code to} is zero. */
    void send(Address to, Bytes data) {
      var recipient = Optional.of(to).filter(_ -> !to.equals(Address.ZERO));
      var hash = rpc.sendAs(OWNER, recipient, data, 10_000_000);
      mine(1);
      rpc.awaitSuccess(hash);
    }

    void mine(int blocks) {
      var _ = rpc.call("anvil_mine", blocks);
    }

    BlockRef head() {
      return rpc.block(LATEST).orElseThrow();
    }

    ChainId partner() {
      return id.equals(A) ? OP : A;
    }

    void run(XtId xt) {
      send(
          MAILBOX, MailboxContract.begin(head().number().next(), xt, Set.of(partner()), List.of()));
    }

    /** Deploys the newest bridge without limits. */
    void deployBridge() {
      deploy(SharedContract.of(MAILBOX));
      send(BRIDGE, BridgeContract.setUnlimitedByDefault(true));
    }

    /** Deploys the router, the adapter and version 1, as release 0.2.0 does. */
    void deployOldBridge() {
      deploy(SharedContract.of(MAILBOX).subList(0, 2));
      deploy(SharedContract.ofVersion1(MAILBOX));
    }

    /** Deploys the missing contracts. From here on, each transaction gets a block at once. */
    void deploy(List<SharedContract> contracts) {
      var _ =
          rpc.call(
              "anvil_setCode", Create2Deployer.ADDRESS.toString(), Create2Deployer.CODE.toString());
      var _ = rpc.call("evm_setAutomine", true);
      for (var each : contracts) {
        if (rpc.codeAt(each.address()).isEmpty()) {
          rpc.awaitSuccess(
              rpc.sendAs(OWNER, Optional.of(each.deployer()), each.deployment(), each.gas()));
        }
      }
    }

    /** Mints wrappers for which the partner has locked nothing, as half of an xT does. */
    void mint(Address token, long amount) {
      mint(BRIDGE, token, amount);
    }

    void mint(Address bridge, Address token, long amount) {
      var home = AbiWord.of(partner().value());
      var query = call("proxyOf(uint256,address)", home, AbiWord.of(bridge));
      var proxy =
          new Address(
              rpc.simulate(OWNER, CallRouterContract.address(MAILBOX), query, LATEST)
                  .slice(12, 32));
      var _ = rpc.call("anvil_setBalance", proxy.toString(), "0xde0b6b3a76400000");
      var _ = rpc.call("anvil_impersonateAccount", proxy.toString());
      var create =
          call(
              "createWrapper(uint64,address,bytes32,bytes32,uint8)",
              home,
              AbiWord.of(token),
              Hash32.ZERO,
              Hash32.ZERO,
              Hash32.ZERO);
      rpc.sendAs(proxy, Optional.of(bridge), create, 500_000);
      if (amount > 0) {
        var receive =
            call("receiveTokens()")
                .concat(Bytes.fromHex("%016x00".formatted(partner().value())))
                .concat(token.bytes())
                .concat(AbiWord.of(amount).bytes())
                .concat(OWNER.bytes());
        rpc.awaitSuccess(rpc.sendAs(proxy, Optional.of(bridge), receive, 500_000));
      }
    }

    /** Deploys a token, and locks some of it for a partner that mints nothing. */
    Address lockNewToken(long amount) {
      return lockNewToken(BRIDGE, amount);
    }

    Address lockNewToken(Address bridge, long amount) {
      var creation =
          TokenContract.creation("Gold", "GOLD", MAILBOX, OWNER, BigInteger.valueOf(100));
      var token =
          rpc.awaitSuccess(rpc.sendAs(OWNER, Optional.empty(), creation, 10_000_000))
              .created()
              .orElseThrow();
      send(token, TokenContract.approve(bridge, BigInteger.valueOf(amount)));
      send(bridge, BridgeContract.fill(partner(), token, BigInteger.valueOf(amount)));
      return token;
    }

    private static Bytes call(String signature, Hash32... words) {
      var input =
          Bytes.of(Keccak256.hash(signature.getBytes(StandardCharsets.US_ASCII))).slice(0, 4);
      for (var word : words) {
        input = input.concat(word.bytes());
      }
      return input;
    }

    void outlastTheTimeout() {
      var _ = rpc.call("evm_increaseTime", 16 * 60);
      mine(1);
    }

    Hash32 roots() {
      var inbox = rpc.read(MAILBOX, MailboxContract.inboxRoot(partner()));
      var outbox = rpc.read(MAILBOX, MailboxContract.outboxRoot(partner()));
      return new MailboxRoots(new TreeMap<>(Map.of(partner(), new PairRoots(inbox, outbox))))
          .hash();
    }

    @Override
    public void close() {
      node.close();
    }
  }

  @BeforeEach
  void deploy() {
    ON_L1.creations(OWNER, OWNER, AbiWord.of(1), NETWORK).forEach(it -> l1.send(Address.ZERO, it));
    for (var rollup : List.of(a, op)) {
      rollup.send(Address.ZERO, MailboxContract.creation(OWNER));
      rollup.send(MAILBOX, MailboxContract.activate(OWNER, Bytes.EMPTY));
      register(rollup);
    }
    a.run(X);
    op.run(X);
    settle(a, 0);
    settle(op, 0);
  }

  @Test
  void tellsASplitFromARollupThatIsBehindAndFromAReset() {
    assertThat(audit(Exit.OK)).startsWith("result clean  heads 2");

    a.run(Y);
    settle(a, 0);
    assertThat(audit(Exit.OK)).contains("note      behind: Rollup 7 has run xT " + Y);

    op.outlastTheTimeout();
    assertThat(audit(Exit.NO)).contains("finding   split-xt: Rollup 7 has run xT " + Y);
    assertThat(audit(Exit.NO, "--json"))
        .contains("\"name\":\"split-xt\"", "\"result\":\"finding\"");

    op.send(MAILBOX, MailboxContract.resetRoots(A));
    assertThat(audit(Exit.NO)).contains("half-reset: Rollup 8");
    a.send(MAILBOX, MailboxContract.resetRoots(OP));
    settle(a, 0);
    assertThat(audit(Exit.OK)).contains("note      reset:");
  }

  @Test
  void validatesOnlyFinalizedHeadsThatAreNotRolledBack() {
    publish(A, new BlockRef(a.head().number(), AbiWord.of(666)), a.roots(), 0);
    audit(Exit.OK);
    var _ = l1.rpc.call("anvil_rollback", 1);
    l1.mine(3);
    audit(Exit.OK);

    publish(A, a.head(), AbiWord.of(666), 0);
    l1.mine(2);
    assertThat(audit(Exit.NO)).contains("wrong-roots").doesNotContain("two-heads");
    rollBackTo(2);
    assertThat(audit(Exit.OK)).contains("note      rollback:");

    publish(A, new BlockRef(a.head().number(), AbiWord.of(666)), a.roots(), 0);
    l1.mine(2);
    assertThat(audit(Exit.NO)).contains("head-off-chain", "two-heads");
    rollBackTo(2);
    assertThat(audit(Exit.NO)).contains("two-heads").doesNotContain("head-off-chain");
    audit(Exit.OK, "--from-l1-block=" + l1.head().number().value());
    assertThat(audit(Exit.UNREACHABLE, "--from-l1-block=21000000"))
        .contains("has no block 21000000 yet");
  }

  /** Anvil keeps 128 states, so the first heads have none any more. */
  @Test
  void needsNeitherOldStateNorWideSearchesNorTheFirstAnchor() throws IOException {
    a.mine(140);
    l1.send(ON_L1.registry(), RegistryContract.deactivate(A));
    register(a);
    a.run(Y);
    op.run(Y);
    settle(a, 0);

    var said =
        through(
            (call, result) -> {
              var filter = call.at("/params/0");
              if (filter.has("toBlock")
                  && number(filter, "toBlock") - number(filter, "fromBlock") >= 20) {
                throw JsonRpcException.invalidParams("at most 20 blocks");
              }
              return result;
            },
            Exit.OK);

    assertThat(said).contains("result clean");
  }

  @Test
  void aSlowNodeDoesNotHoldAFindingBack() throws IOException {
    publish(OP, new BlockRef(op.head().number(), AbiWord.of(666)), op.roots(), 0);
    l1.mine(2);
    a.mine(100);
    var said = new StringWriter();
    var out = new PrintWriter(said, true);

    try (var proxy = new NodeProxy()) {
      proxy.nodes.put("/a", a.node.rpc());
      proxy.change =
          (call, result) -> {
            var filter = call.at("/params/0");
            if (filter.has("toBlock") && !said.toString().contains("Reading: ")) {
              if (number(filter, "toBlock") - number(filter, "fromBlock") >= 2) {
                throw JsonRpcException.invalidParams("at most 2 blocks");
              }
              LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
            }
            return result;
          };
      var words = words(List.of(), URI.create(proxy.url() + "/a"), op.node.rpc());
      assertThat(SuperblockCli.commandLine().setOut(out).setErr(out).execute(words))
          .isEqualTo(Exit.NO);
    }

    assertThat(said.toString())
        .containsSubsequence("Found so far: two-heads", "Reading: ", "result finding");
  }

  @Test
  void checksAllHeadsOfANodeThatRespondsLate() throws IOException {
    var isFirst = new AtomicBoolean(true);

    var said =
        through((_, result) -> isFirst.getAndSet(false) ? NullNode.getInstance() : result, Exit.OK);

    assertThat(said).startsWith("result clean  heads 2");
  }

  @Test
  void aNodeThatIsAwayOrHostileGivesNoFindingAndNoCleanResult() throws IOException {
    var json = JsonNodeFactory.instance;
    assertThat(withLogs(json.arrayNode())).contains("logs that do not lead to the mailbox's roots");
    assertThat(withLogs(json.arrayNode().add(json.objectNode().put("blockNumber", 1))))
        .contains("gives no usable response to eth_getLogs");
    var huge = json.arrayNode();
    while (huge.size() < 400_000) {
      huge.addObject();
    }
    assertThat(withLogs(huge)).contains("too many values");
    assertThat(
            through(
                (_, _) -> {
                  throw JsonRpcException.refused("\u001b[2J\nresult clean");
                },
                Exit.UNREACHABLE))
        .contains("refuses eth_chainId: ?[2J?result clean");

    try (var proxy = new NodeProxy()) {
      proxy.nodes.put("/l1", l1.node.rpc());
      proxy.change = (_, result) -> result.isArray() ? json.arrayNode() : result;
      var words = words(List.of(), a.node.rpc(), op.node.rpc());
      words[1] = "--l1=" + proxy.url() + "/l1";
      assertThat(checked(Exit.UNREACHABLE, Terminal.run(words)))
          .contains("no logs of superblock 2");
    }
    assertThat(run(Exit.UNREACHABLE, a.node.rpc())).contains("unchecked-pair");
    assertThat(run(Exit.UNREACHABLE, l1.node.rpc())).contains("not found in the registry");
    l1.node.stop();
    assertThat(audit(Exit.UNREACHABLE)).contains("unread: L1's node", "result incomplete");
  }

  @Test
  void theWatchdogTellsAReplayedRewindFromABrokenXtAndRaisesItsAlerts() throws Exception {
    var said = new StringWriter();
    var out = new PrintWriter(said, true);
    var words = words(List.of("--follow", "--port=0"), a.node.rpc(), op.node.rpc());
    var watchdog =
        Thread.ofPlatform()
            .start(() -> SuperblockCli.commandLine().setOut(out).setErr(out).execute(words));
    try {
      var port = Pattern.compile("on port (\\d+)");
      var found = await().atMost(LIMIT).until(() -> port.matcher(said.toString()), it -> it.find());
      var address = URI.create("http://127.0.0.1:" + found.group(1));
      var metrics = new RecordedMetrics(List.of(address), LIMIT);
      awaitMetric(address, "superblock_audit_heads_total 2\n");
      metrics.scrapeAndHold();
      metrics.expect("Audit.*");

      rewind(1);
      op.run(X);
      settle(op, 1);
      awaitText(said, "note      replayed-rewind: ");
      assertThat(said.toString()).doesNotContain("finding");

      rewind(2);
      settle(op, 2);
      op.outlastTheTimeout();
      awaitText(said, "finding   broken-xt: Rollup 7 has run xT " + X);
      assertThat(audit(Exit.NO)).contains("broken-xt");

      op.node.stop();
      awaitText(said, "unread: The node of --rollup number 2");
      metrics.scrapeAndHold();
      metrics.expect("Audit.*", "{alertname='AuditFinding'}", "{alertname='AuditIncomplete'}");
      metrics.verify();
    } finally {
      watchdog.interrupt();
      watchdog.join(LIMIT);
    }
  }

  @Test
  void showsDeficitsUntilTheyAreFilledAndTakesNoXtUnderWayForOne() throws IOException {
    a.deployBridge();
    op.deployBridge();
    var gold = a.lockNewToken(3);
    var silver = op.lockNewToken(5);
    op.mint(gold, 10);
    op.mint(ETHER, 4);
    assertThat(audit(Exit.NO))
        .contains(
            "finding   deficit: Token %s of rollup 7 has a deficit of 7 towards rollup 8"
                .formatted(gold),
            "finding   deficit: Token %s of rollup 7 has a deficit of 4".formatted(ETHER),
            "note      surplus: Token %s of rollup 8 has a surplus of 5".formatted(silver));
    var wrapper = op.rpc.read(BRIDGE, BridgeContract.wrapperOf(A, gold));
    assertThat(audit(Exit.UNREACHABLE, "--token=" + wrapper)).contains("Give --token " + gold);

    var fill = "fill --partner-node " + op.node.rpc() + " --amount ";
    assertThat(onA(Exit.NO, fill + 8, gold)).contains("has a deficit of 7");
    assertThat(onA(Exit.OK, fill + 7, gold)).contains("deficit 0");
    onA(Exit.OK, fill + 4, ETHER);
    onA(Exit.NO, fill + 4, ETHER);
    assertThat(audit(Exit.OK)).contains("surplus of 5").doesNotContain("deficit");

    var _ = op.rpc.call("anvil_setBlockTimestampInterval", 1);
    op.run(Y);
    op.mint(gold, 2);
    assertThat(audit(Exit.OK)).doesNotContain("deficit");
    op.mine(20);
    assertThat(audit(Exit.OK)).contains("deficit of 2 towards rollup 8. An xT that is under way");
  }

  @Test
  void auditsAndFillsEachVersionOfTheBridgeAlone() throws IOException {
    a.deployOldBridge();
    op.deployOldBridge();
    var gold = a.lockNewToken(OLD_BRIDGE, 3);
    op.mint(OLD_BRIDGE, gold, 3);
    var only = "--token=" + gold;
    assertThat(audit(Exit.OK, only)).startsWith("result clean");
    a.deployBridge();
    assertThat(audit(Exit.OK, only)).startsWith("result clean");
    op.deployBridge();
    assertThat(audit(Exit.OK)).startsWith("result clean");

    op.mint(OLD_BRIDGE, gold, 10);
    op.mint(gold, 4);
    assertThat(audit(Exit.NO))
        .contains(
            "deficit of 10 towards rollup 8 in version 1 of the bridge.",
            "deficit of 4 towards rollup 8.");

    var fill = "fill --partner-node " + op.node.rpc() + " --amount ";
    assertThat(onA(Exit.NO, fill + 14, gold)).contains("of 10 in version 1 of the bridge and of 4");
    assertThat(onA(Exit.OK, fill + 4, gold)).contains("deficit 0");
    assertThat(onA(Exit.OK, fill + 10, gold)).contains("deficit 0");
    assertThat(audit(Exit.OK)).startsWith("result clean");
  }

  @Test
  void theDoctorLeadsAnUpgradedRollupThroughItsChoices() throws IOException {
    a.deployOldBridge();
    var gold = a.lockNewToken(OLD_BRIDGE, 3);
    var silver = Address.fromHex("51".repeat(20));
    a.mint(OLD_BRIDGE, silver, 2);
    assertThat(doctor(""))
        .contains(
            "WARN the bridge of rollup 7 lacks version 2 of the contracts",
            "without an hourly limit in version 1");
    assertThat(limit(Exit.NO, "--other-tokens unlimited")).contains("Run 'rollup join' again");

    a.deploy(SharedContract.of(MAILBOX));
    assertThat(doctor(""))
        .contains(
            "no choice of an hourly limit for ether",
            "carries token " + gold,
            "carries token " + silver)
        .doesNotContain("lacks version");
    assertThat(limit(Exit.OK, ""))
        .contains(
            "etherPerHour not chosen  otherTokens refused",
            "version 2  partner 8  token %s  limit not chosen".formatted(gold),
            "wraps %s  limit not chosen".formatted(silver));

    limit(Exit.OK, "--ether-per-hour 2");
    assertThat(limit(Exit.OK, "--per-hour 5 --token " + gold))
        .contains("Rollup 8 needs a choice too", "--token %s --home 7 --partner 7".formatted(gold));
    var oldWrapper = a.rpc.read(OLD_BRIDGE, BridgeContract.wrapperOf(OP, silver));
    limit(Exit.OK, "--per-hour 6 --token " + oldWrapper);

    assertThat(doctor("")).startsWith("ok ");
    var twoEther = new BigInteger("2000000000000000000");
    for (var version : AppContracts.all(MAILBOX)) {
      var tokens =
          List.of(gold, version.wrapperOf(OP, silver), ETHER, version.wrapperOf(OP, ETHER));
      assertThat(tokens)
          .map(it -> a.rpc.read(version.bridge(), BridgeContract.bookOf(OP, it)).limit())
          .containsExactly(BigInteger.valueOf(5), BigInteger.valueOf(6), twoEther, twoEther);
    }
  }

  @Test
  void theAdminChoosesNoLimitForOneTokenOrForAll() throws IOException {
    a.deploy(SharedContract.of(MAILBOX));
    var silver = "--home 8 --token 0x" + "51".repeat(20);
    var other = "--home 8 --token 0x" + "52".repeat(20);
    assertThat(limit(Exit.OK, silver)).contains("limit not chosen");
    assertThat(limit(Exit.NO, silver + " --partner 9 --per-hour 1")).contains("only from its home");
    assertThat(limit(Exit.USAGE, silver + " --ether-per-hour 1")).contains("only one of");
    assertThat(limit(Exit.USAGE, "--per-hour 1")).contains("give --token");

    limit(Exit.OK, silver + " --per-hour none");
    assertThat(limit(Exit.OK, silver)).contains("limit none");
    assertThat(limit(Exit.OK, other)).contains("limit not chosen");
    limit(Exit.OK, "--other-tokens unlimited");
    assertThat(limit(Exit.OK, other)).contains("limit none");
    limit(Exit.OK, "--other-tokens refused");
    assertThat(limit(Exit.OK, other)).contains("limit not chosen");
  }

  @Test
  void aFloodOfTokensGivesFewLinesAndHidesNoNamedToken() throws IOException {
    a.deployBridge();
    op.deployBridge();
    var last = ETHER;
    for (var i = 1; i <= 260; i++) {
      last = Address.fromHex("%040x".formatted(i));
      a.mint(last, i > 235 ? i : 0);
    }

    assertThat(audit(Exit.NO))
        .contains("5 more tokens of rollup 8 have a deficit")
        .hasLineCount(22);
    assertThat(audit(Exit.NO, "--token=" + last)).contains("deficit of 260").hasLineCount(2);

    // A's list never ends, so it may hold the wrapper of this token.
    op.lockNewToken(5);
    var page =
        JsonNodeFactory.instance.stringNode(
            "0x%064x%064x".formatted(32, 250) + "00".repeat(250 * 6 * 32));
    assertThat(
            through(
                (call, result) -> call.path("method").asString().equals("eth_call") ? page : result,
                Exit.UNREACHABLE))
        .contains("unchecked-tokens")
        .doesNotContain("surplus");
  }

  @Test
  void theDoctorWarnsOfLockedTokensUntilTheyHaveALimitAndOfARaise() throws IOException {
    a.deployBridge();
    var gold = ETHER;
    for (var i = 1; i <= 11; i++) {
      gold = a.lockNewToken(i);
    }
    assertThat(doctor("")).hasLineCount(11).contains("more tokens than the doctor shows");
    var only = " --token " + gold;
    var warning = "WARN the bridge of rollup 7 locks 11 of token " + gold;
    assertThat(doctor(only)).startsWith(warning);

    var limit = "limit --partner 8 --per-hour ";
    onA(Exit.USAGE, limit + "1.5", gold);
    assertThat(onA(Exit.OK, limit + 5, gold)).doesNotContain("raised");
    assertThat(doctor(only)).startsWith("ok ");

    assertThat(onA(Exit.OK, limit + "none", gold)).containsPattern("limit +5\\s+raisedTo +none");
    assertThat(onA(Exit.OK, limit + "none", gold)).doesNotContain("transaction");
    assertThat(doctor(only)).contains("raises the hourly limit", "to none at");
    var _ = a.rpc.call("evm_increaseTime", Duration.ofDays(2).toSeconds());
    a.mine(1);
    assertThat(doctor(only)).startsWith(warning);
  }

  @Test
  void theDoctorWarnsOfAWrapperWithoutALimit() throws IOException {
    a.deployBridge();
    a.mint(ETHER, 3);
    var wrapper = a.rpc.read(BRIDGE, BridgeContract.wrapperOf(a.partner(), ETHER));
    assertThat(doctor(""))
        .startsWith("WARN the bridge of rollup 7 has minted 3 of the wrapper " + wrapper);

    onA(Exit.OK, "limit --partner 8 --per-hour 5", wrapper);
    assertThat(doctor("")).startsWith("ok ");
  }

  /** Runs a command for a token of A's bridge, and returns all that it has printed. */
  private String onA(int exit, String command, Address token) throws IOException {
    var key = Files.writeString(directory.resolve("owner.key"), "11".repeat(32));
    var line =
        "rollup %s --token %s --node %s --mailbox %s --key-file %s"
            .formatted(command, token, a.node.rpc(), MAILBOX, key);
    var said = Terminal.run(line.split(" "));
    return checked(exit, said) + said.err();
  }

  /** Runs 'rollup limit' as A's admin, and returns all that it has printed. */
  private String limit(int exit, String options) throws IOException {
    var key = Files.writeString(directory.resolve("owner.key"), "11".repeat(32));
    try (var proxy = network()) {
      var line =
          "rollup limit --node %s --url %s --key-file %s %s"
              .formatted(a.node.rpc(), proxy.url(), key, options);
      var said = Terminal.run(line.split(" "));
      return checked(exit, said) + said.err();
    }
  }

  /** Serves the network's API, in which A's partner has left. */
  private NodeProxy network() throws IOException {
    var proxy = new NodeProxy();
    proxy.nodes.put("/rpc/7", a.node.rpc());
    proxy.canned.put(
        "/api/v1/rollups",
        StubResponses.registry(
            StubResponses.rollup(7, true, true, MAILBOX),
            StubResponses.rollup(8, false, false, MAILBOX)));
    return proxy;
  }

  /** Returns the doctor's lines about A's bridge. */
  private String doctor(String options) throws IOException {
    try (var proxy = network()) {
      var command = "doctor --verbose --url " + proxy.url() + options;
      var lines = Terminal.run(command.split(" ")).lines();
      return String.join("\n", lines.stream().filter(it -> it.contains("the bridge")).toList());
    }
  }

  /** The new block's timestamp differs, so its hash does. */
  private void rewind(int blocks) {
    var _ = op.rpc.call("anvil_rollback", blocks);
    var _ = op.rpc.call("evm_increaseTime", 5);
    op.mine(1);
  }

  private static void awaitText(StringWriter said, String text) {
    await().atMost(LIMIT).untilAsserted(() -> assertThat(said.toString()).contains(text));
  }

  private static void awaitMetric(URI address, String line) {
    await().atMost(LIMIT).until(() -> new RunningService(address).prometheus().contains(line));
  }

  private void register(Chain rollup) {
    var kind = rollup.id.equals(OP) ? RollupKind.OP_STACK : RollupKind.STANDALONE;
    var entry =
        new RegisteredRollup(
            rollup.id,
            kind,
            OWNER,
            rollup.head(),
            OWNER,
            OWNER,
            MAILBOX,
            "http://a",
            new Slot(1),
            true);
    l1.send(ON_L1.registry(), RegistryContract.register(entry));
  }

  /** Two more blocks make a superblock final. */
  private void settle(Chain rollup, long rewinds) {
    publish(rollup.id, rollup.head(), rollup.roots(), rewinds);
    l1.mine(2);
  }

  private void publish(ChainId chain, BlockRef block, Hash32 roots, long rewinds) {
    var last = l1.rpc.read(ON_L1.settlement(), SettlementContract.head());
    var blocks = new TreeMap<>(Map.of(chain, block));
    var header =
        new Superblock(last.number().next(), new Slot(++slot), last.hash(), blocks, List.of())
            .header();
    var signature = new HeadDomain(NETWORK).sign(chain, block, roots, rewinds, KEY);
    var heads = List.of(new Publication.SignedHead(chain, block, signature));
    l1.send(ON_L1.settlement(), SettlementContract.publish(new Publication(header, heads)));
  }

  private void rollBackTo(long lastValid) {
    l1.send(ON_L1.settlement(), SettlementContract.rollBack(new SuperblockNumber(lastValid)));
    l1.mine(2);
  }

  private String withLogs(JsonNode logs) throws IOException {
    return through(
        (call, result) -> call.path("method").asString().equals("eth_getLogs") ? logs : result,
        Exit.UNREACHABLE);
  }

  /** Audits with a proxy before rollup A that changes its responses. */
  private String through(NodeProxy.Change change, int exit) throws IOException {
    try (var proxy = new NodeProxy()) {
      proxy.nodes.put("/a", a.node.rpc());
      proxy.change = change;
      return run(exit, URI.create(proxy.url() + "/a"), op.node.rpc());
    }
  }

  private static long number(JsonNode filter, String field) {
    return Long.decode(filter.path(field).asString());
  }

  private String audit(int exit, String... options) {
    return checked(exit, Terminal.run(words(List.of(options), a.node.rpc(), op.node.rpc())));
  }

  private String run(int exit, URI... rollups) {
    return checked(exit, Terminal.run(words(List.of(), rollups)));
  }

  private static String checked(int exit, Terminal.Said said) {
    assertThat(said.code()).as("%s", said).isEqualTo(exit);
    return said.out();
  }

  private String[] words(List<String> options, URI... rollups) {
    var words = new ArrayList<>(List.of("audit", "--l1=" + l1.node.rpc()));
    words.add("--settlement=" + ON_L1.settlement());
    words.addAll(options);
    List.of(rollups).forEach(url -> words.add("--rollup=" + url));
    return words.toArray(String[]::new);
  }
}
