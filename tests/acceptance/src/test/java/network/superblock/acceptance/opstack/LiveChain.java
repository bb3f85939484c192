package network.superblock.acceptance.opstack;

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
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.superblock.acceptance.Await;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.SharedContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.GenesisState;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.ethereum.GethOptions.Account;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.XtRequest;

/** Runs an OP rollup that starts without us, and takes the steps of docs/rollups/op-stack.md. */
final class LiveChain {
  private static final Rollup ROLLUP = Rollup.number(3);
  private static final DevKey ADMIN = DevKey.named("admin of a live chain");
  private static final BigInteger FUNDS = BigInteger.TEN.pow(20);

  private final OpDevnet network;
  private final OpChain chain;
  private final NodeClient client;
  private final ServiceSpec sequencer;
  private final List<BlockRef> seen = new ArrayList<>();

  /** Starts the chain with the demo contracts, but without those that {@code join} deploys. */
  LiveChain(OpDevnet network) throws IOException {
    this.network = network;
    var accounts = GenesisState.of(ROLLUP);
    accounts.remove(ChainSetup.ON_ROLLUPS.mailbox());
    SharedContract.of(ChainSetup.ON_ROLLUPS.mailbox())
        .forEach(it -> accounts.keySet().removeAll(it.accounts()));
    accounts.put(ADMIN.address(), new Account(FUNDS, 0, Bytes.EMPTY, new TreeMap<>()));
    network.l1().call("anvil_setBalance", ADMIN.address().toString(), "0x" + FUNDS.toString(16));
    var chains = network.devnet().chains();
    var node =
        chains.startOpRollup(ROLLUP, OpChainOptions.of(ROLLUP.chain().value()).with(accounts));
    Files.delete(chains.modeFile(ROLLUP));
    this.sequencer = network.devnet().plan().sequencer(node);
    this.chain = chains.opChain(ROLLUP).orElseThrow();
    this.client = new NodeClient(node.node().rpc());
    chain.sequence(chain.client().engine());
  }

  /** Mines a user's payment, and notes the hash of its block. */
  void pay() {
    var payee = Optional.of(ADMIN.address());
    var receipt = network.nextUser().transact(client, payee, Bytes.EMPTY, 21_000);
    seen.add(client.blockAt(receipt.height()));
  }

  void checkTheClient() {
    var options =
        "--node %s --engine %s --jwt-secret-file %s"
            .formatted(node(), chain.client().engine(), chain.client().jwtSecret());
    assertThat(rollupCommand(0, "check-client " + options))
        .contains("can give proofs before it adopts a block");
  }

  void putTheSequencerInBetween() {
    var proxy = network.devnet().plan().proxy(ROLLUP).http();
    network.devnet().services().launch(List.of(sequencer));
    chain.node().pointAt(proxy);
  }

  /** Switches to a mode, or asks for the report if it is empty. */
  String mode(String mode) {
    return rollupCommand(0, "mode --sequencer %s %s".formatted(sequencer.http(), mode));
  }

  void join() {
    var keys =
        "--sequencer-address %s --coordinator-address %s --node %s %s"
            .formatted(
                ROLLUP.sequencer().address(), ROLLUP.coordinator().address(), node(), registry());
    var join =
        "join %s --op-node %s --sequencer %s --key-file %s"
            .formatted(
                keys, chain.node().process().rpc(), sequencer.http(), network.keyFile(ADMIN));
    assertThat(rollupCommand(1, join)).contains("rollup admit");
    Await.within(LIMIT).until(() -> chain.node().finalizedHead().number().value() > 0);
    var admitted =
        rollupCommand(
            0,
            "admit %s --chain %s --kind op_stack --admin %s --endpoint %s --key-file %s --unverified"
                .formatted(
                    keys,
                    ROLLUP.chain(),
                    ADMIN.address(),
                    sequencer.http(),
                    network.keyFile(Accounts.owner())));
    var permit = Pattern.compile("0x\\p{XDigit}{128}").matcher(admitted).results().findFirst();
    rollupCommand(0, join + " --permit " + permit.orElseThrow().group());
    Await.within(LIMIT).until(() -> network.takesPart(ROLLUP.chain()));
  }

  XtRequest signPingPongWithA() {
    var sequencers = Map.of(A, network.sequencer(A), ROLLUP.chain(), sequencer.http());
    return new Demos(sequencers, new SecureRandom())
        .sign(Demo.PINGPONG, network.nextUser(), A, ROLLUP.chain());
  }

  void leave() {
    var leave =
        "leave --chain %s --key-file %s %s --url %s"
            .formatted(
                ROLLUP.chain(),
                network.keyFile(ADMIN),
                registry(),
                network.devnet().endpoints().console());
    rollupCommand(1, leave);
    Await.within(LIMIT).untilAsserted(() -> rollupCommand(0, leave));
    assertThat(client.read(ChainSetup.ON_ROLLUPS.mailbox(), MailboxContract.coordinator()))
        .isEqualTo(Address.ZERO);
    mode("off");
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

  private String registry() {
    return "--registry %s --l1 %s".formatted(ON_L1.registry(), network.devnet().endpoints().l1());
  }
}
