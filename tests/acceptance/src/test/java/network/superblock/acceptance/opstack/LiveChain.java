package network.superblock.acceptance.opstack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static network.superblock.acceptance.TestDevnet.ON_L1;
import static network.superblock.acceptance.opstack.OpDevnet.rollupCommand;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.Handbook;
import network.superblock.acceptance.SmartAccounts;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.SharedContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.infrastructure.ChainCopy;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.GenesisState;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.XtRequest;

/** Runs an OP rollup that starts without us, and runs the commands of its guide. */
final class LiveChain {
  private static final String GUIDE = "docs/rollups/op-stack.md";
  private static final String RUNBOOK = "docs/operators/keys.md";
  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final Rollup ROLLUP = Rollup.number(3);
  private static final DevKey ADMIN = DevKey.named("admin of a live chain");
  private static final long GAS = 200_000;
  private static final BigInteger FUNDS = BigInteger.TEN.pow(20);

  private final OpDevnet network;
  private final OpChain chain;
  private final Geth verifier;
  private final NodeClient client;
  private ServiceSpec sequencer;
  private DevKey coordinator = ROLLUP.coordinator();
  private final List<BlockRef> seen = new ArrayList<>();

  /** Starts the chain with the demo contracts, but without those that {@code join} deploys. */
  LiveChain(OpDevnet network) throws IOException {
    this.network = network;
    var accounts = GenesisState.of(ROLLUP);
    accounts.remove(ChainSetup.ON_ROLLUPS.mailbox());
    SharedContract.of(ChainSetup.ON_ROLLUPS.mailbox())
        .forEach(it -> accounts.keySet().removeAll(it.accounts()));

    network.l1().call("anvil_setBalance", ADMIN.address().toString(), "0x" + FUNDS.toString(16));
    var chains = network.devnet().chains();
    var node =
        chains.startOpRollup(
            ROLLUP, OpChainOptions.of(ROLLUP.chain().value()).with(accounts).gasLimit(156_000_000));
    Files.delete(chains.modeFile(ROLLUP));
    this.sequencer = network.devnet().plan().sequencer(node);
    this.chain = chains.opChain(ROLLUP).orElseThrow();
    this.verifier = node.verifier().orElseThrow();
    this.client = new NodeClient(node.node().rpc());
    chain.deposit(ADMIN.address(), new Wei(FUNDS), 100_000, Bytes.EMPTY);
    chain.sequence(chain.client().engine());
  }

  /** Mines a user's payment, and notes the hash of its block. */
  void pay() {
    var payee = Optional.of(ADMIN.address());
    var receipt = network.nextUser().transact(client, payee, Bytes.EMPTY, 21_000);
    seen.add(client.blockAt(receipt.height()));
  }

  /**
   * Returns the guide's one command that begins with {@code rollup} and these words, filled in for
   * this chain.
   */
  private String fromTheGuide(String start) throws IOException {
    var at = network.devnet().endpoints();
    var values =
        Map.ofEntries(
            Map.entry("$CLIENT_URL", node()),
            Map.entry("$CLIENT_ENGINE_URL", chain.client().engine()),
            Map.entry("$OP_NODE_URL", chain.node().rpc()),
            Map.entry("$SEQUENCER_URL", sequencer.http()),
            Map.entry("$SEQUENCER_ADDRESS", ROLLUP.sequencer().address()),
            Map.entry("$COORDINATOR_ADDRESS", coordinator.address()),
            Map.entry("$CHAIN_ID", ROLLUP.chain()),
            Map.entry("$REGISTRY", ON_L1.registry()),
            Map.entry("$L1_URL", at.l1()),
            Map.entry("$NETWORK_URL", at.console()),
            Map.entry("jwt.hex", chain.client().jwtSecret()),
            Map.entry("admin.key", network.keyFile(ADMIN)),
            Map.entry("ops.key", Files.writeString(chain.directory().resolve("ops.key"), "ops")));
    var found =
        Handbook.blocks(GUIDE, "sh").stream()
            .filter(it -> it.startsWith("./superblock rollup " + start))
            .toList();
    assertThat(found).hasSize(1);
    return Stream.of(found.getFirst().split("[\\s\\\\]+"))
        .skip(2)
        .map(word -> Objects.toString(values.get(word), word))
        .collect(joining(" "));
  }

  void checkTheClient() throws IOException {
    assertThat(rollupCommand(0, fromTheGuide("check-client")))
        .contains("can give proofs before it adopts a block");
  }

  void putTheSequencerInBetween() {
    var proxy = network.devnet().plan().proxy(ROLLUP).http();
    network.devnet().services().launch(List.of(sequencer));
    chain.node().pointAt(proxy);
  }

  String report() throws IOException {
    return rollupCommand(0, fromTheGuide("mode --sequencer"));
  }

  void switchOn() throws IOException {
    rollupCommand(0, fromTheGuide("mode on"));
  }

  void join() throws IOException {
    var join = fromTheGuide("join");
    Await.within(LIMIT)
        .alias("the deposit")
        .until(() -> client.balance(ADMIN.address()).amount().signum() > 0);
    var asked = rollupCommand(1, join);
    assertThat(asked).contains("rollup admit");
    Await.within(LIMIT).until(() -> chain.node().finalizedHead().number().value() > 0);
    var anchor = chain.node().finalizedHead().number();
    addTheVerifyingClient();
    rollupCommand(0, join + " --permit " + permitFor(asked, " --anchor " + anchor));
    Await.within(LIMIT).until(() -> network.takesPart(ROLLUP.chain()));
  }

  /** Runs the command that {@code join} has printed as the owner, and returns the permit. */
  private String permitFor(String asked, String more) {
    var admit =
        asked
            .substring(asked.indexOf("admit --chain"))
            .strip()
            .replace("<your sequencer's URL>", sequencer.http().toString())
            .replace("<the owner's node>", node().toString())
            .replace("<owner.key>", network.keyFile(Accounts.owner()).toString())
            .replace("<the owner's L1 node>", network.devnet().endpoints().l1().toString());
    var admitted = rollupCommand(0, admit + more);
    return Pattern.compile("0x\\p{XDigit}{128}")
        .matcher(admitted)
        .results()
        .findFirst()
        .orElseThrow()
        .group();
  }

  /** Follows docs/operators/keys.md, "A coordinator's key". */
  void rotateTheCoordinator() throws IOException {
    Await.within(LIMIT)
        .untilAsserted(() -> rollupCommand(0, "mode observe --sequencer " + sequencer.http()));
    coordinator = DevKey.named("next coordinator of a live chain");
    chain.deposit(coordinator.address(), new Wei(FUNDS), 100_000, Bytes.EMPTY);
    network.devnet().services().stop(sequencer);
    sequencer = sequencer.with("superblock.sequencer.coordinator-key", coordinator.privateKey());
    network.devnet().services().launch(List.of(sequencer));
    pay();
    Await.within(LIMIT).until(() -> client.balance(coordinator.address()).amount().signum() > 0);

    var join = fromTheGuide("join");
    rollupCommand(0, join + " --permit " + permitFor(rollupCommand(1, join), ""));

    awaitCoordinator(coordinator.address());
    Await.within(LIMIT)
        .until(() ->
            network.slots().registry().rollups().stream()
                .anyMatch(it -> it.coordinator().equals(coordinator.address())));
  }

  /** Runs the runbook's commands for an admin that is a plain key, and then for a Safe. */
  void stopByDeposit() throws IOException {
    shell(runbook("depositTransaction", "$MAILBOX 0 200000"), Address.ZERO);
    awaitCoordinator(Address.ZERO);

    var safe = SmartAccounts.createSafe(client, ADMIN);
    ADMIN.transact(
        client, Optional.of(MAILBOX), MailboxContract.setCoordinator(coordinator.address()), GAS);
    // The Safe takes the admin's role as the runbook stops the coordinator, but with another call.
    var asSafe = runbook("getTransactionHash", "") + runbook("execTransaction", "");
    shell(
        "cast send $MAILBOX 'transferAdmin(address)' $SAFE --rpc-url $CLIENT_URL --interactive\n"
            + asSafe.replace("'setCoordinator(address)' $(cast address-zero)", "'acceptAdmin()'"),
        safe);
    Await.within(LIMIT).until(() -> client.read(MAILBOX, MailboxContract.admin()), safe::equals);
    awaitCoordinator(coordinator.address());

    shell(asSafe, safe);
    awaitCoordinator(Address.ZERO);
  }

  /** Sends a thief's calls with the admin's key, in the mode in which no sequencer checks them. */
  void assertTheAdminAloneNamesNoCoordinator() throws IOException {
    Await.within(LIMIT)
        .untilAsserted(() -> rollupCommand(0, "mode off --sequencer " + sequencer.http()));
    var thief = ADMIN.address();
    var digest =
        MailboxContract.replacementHash(ROLLUP.chain(), MAILBOX, 1, coordinator.address(), thief);
    var ownPermit = ADMIN.signingKey().sign(digest).bytes();
    var before =
        client.call("eth_getProof", MAILBOX.toString(), List.of(), "latest").get("storageHash");

    for (var input :
        List.of(
            MailboxContract.setCoordinator(thief),
            MailboxContract.replaceCoordinator(thief, ownPermit))) {
      var nonce = client.nextNonce(thief);
      client.send(ADMIN.sign(ROLLUP.chain(), nonce, Optional.of(MAILBOX), input, GAS));
      Await.within(LIMIT).until(() -> minedNonce() == nonce + 1);
      shell(
          runbook("depositTransaction", "$MAILBOX 0 200000").replace("$STOP", "0x" + input.toHex()),
          Address.ZERO);
      Await.within(LIMIT).until(() -> minedNonce() == nonce + 2);
    }

    assertThat(
            client.call("eth_getProof", MAILBOX.toString(), List.of(), "latest").get("storageHash"))
        .isEqualTo(before);
  }

  private long minedNonce() {
    return Long.decode(
        client.call("eth_getTransactionCount", ADMIN.address().toString(), "latest").asString());
  }

  private void awaitCoordinator(Address expected) {
    Await.within(LIMIT)
        .until(() -> client.read(MAILBOX, MailboxContract.coordinator()), expected::equals);
  }

  private static String runbook(String function, String words) throws IOException {
    var found =
        Handbook.blocks(RUNBOOK, "sh").stream()
            .filter(it -> it.contains(function) && it.contains(words))
            .toList();
    assertThat(found).hasSize(1);
    return found.getFirst();
  }

  /**
   * Runs commands of the runbook with Foundry's cast, which gets the admin's key without a prompt.
   */
  private void shell(String commands, Address safe) throws IOException {
    var script =
        """
        PATH=$(echo "$PWD"/src/test/wallets/node_modules/@foundry-rs/cast-*/bin):$PATH
        MAILBOX=%s PORTAL=%s SAFE=%s CLIENT_URL=%s L1_URL=%s
        """
                .formatted(MAILBOX, chain.portal(), safe, node(), network.devnet().endpoints().l1())
            + commands.replace("--interactive", "--private-key " + ADMIN.privateKey());
    var shell = new ProcessBuilder("sh", "-ec", script).redirectErrorStream(true).start();
    var printed = new String(shell.getInputStream().readAllBytes(), UTF_8);
    assertThat(shell.onExit().join().exitValue()).as(printed).isZero();
  }

  /** Does the operator's part, as in docs/operators/rollup.md. */
  private void addTheVerifyingClient() {
    ChainCopy.copy(chain.client(), verifier);
    var store = network.devnet().plan().service("block-store-service");
    var setting = "block-store.verifying-clients." + ROLLUP.chain();
    network.devnet().services().stop(store);
    network
        .devnet()
        .services()
        .start(
            List.of(
                store
                    .with(setting + ".engine", verifier.engine())
                    .with(setting + ".jwt-secret-file", verifier.jwtSecret())));
  }

  /** No setting of the console names this rollup. */
  void assertTheConsoleAndDoctorKnowIt() {
    var console = network.devnet().endpoints().console();
    assertThat(new NodeClient(console.resolve("/rpc/" + ROLLUP.chain())).chain())
        .isEqualTo(ROLLUP.chain());
    assertThat(OpDevnet.command(0, "doctor --verbose --wait 1m --url " + console))
        .contains(
            "sequencer-%s is ready".formatted(ROLLUP.chain()),
            "rollup %s is required, is configured and works".formatted(ROLLUP.chain()));
  }

  XtRequest signPingPongWithA() {
    var sequencers = Map.of(A, network.sequencer(A), ROLLUP.chain(), sequencer.http());
    return new Demos(sequencers, new SecureRandom())
        .sign(Demo.PINGPONG, network.nextUser(), A, ROLLUP.chain());
  }

  void leave() throws IOException {
    var leave = fromTheGuide("leave");
    rollupCommand(1, leave);
    Await.within(LIMIT).untilAsserted(() -> rollupCommand(0, leave));
    assertThat(client.read(ChainSetup.ON_ROLLUPS.mailbox(), MailboxContract.coordinator()))
        .isEqualTo(Address.ZERO);
    rollupCommand(0, "mode off --sequencer " + sequencer.http());
    chain.node().pointAt(chain.client().engine());
    network.devnet().services().stop(sequencer);
  }

  void assertNoBlockWasReplaced() throws IOException {
    for (var block : seen) {
      assertThat(client.blockAt(block.number().value())).isEqualTo(block);
    }
    assertThat(chain.isDerivedFromL1(seen.getLast())).isTrue();
    // op-node logs this when derivation replaces an unsafe block.
    assertThat(Files.readString(chain.directory().resolve("node/op-node.log")))
        .doesNotContain("L2 reorg");
  }

  private URI node() {
    return chain.client().node().rpc();
  }
}
