package network.superblock.acceptance.wallets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.cli.SuperblockCli;
import network.superblock.cli.command.Exit;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.embedded.DataDirectory;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.binding.XtBinding;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.web3j.crypto.ContractUtils;

/**
 * Drives the client libraries that people use against a real network. Each script in {@code
 * src/test/wallets} gets a key, a contract's creation code, and the addresses of two rollups.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@WholeNetwork
@Tag(WholeNetwork.UNTIMED)
abstract class WalletsIT {

  static final ChainId A = TestDevnet.A;
  static final ChainId B = TestDevnet.B;
  static final Duration LIMIT = Duration.ofMinutes(2);

  /** The contract logs its call data, or reverts with it if the call brings ether. */
  private static final String ECHO = "0x60128060095f395ff3365f5f3734600e57602a365fa1005b365ffd";

  /**
   * The contract calls itself with one byte less until the data is empty, and then writes ten
   * slots. It reverts if the inner call fails.
   */
  private static final String NESTING =
      "0x602880600a5f395ff300"
          + "36156018575f5f600136035f5f305af16016575f5ffd5b005b"
          + "600a5b8080556001900380601b5700";

  Path data;
  Devnet devnet;
  TestDevnet network;

  abstract RollupClient client();

  @BeforeAll
  void start() throws IOException {
    var client = client();
    data = Files.createTempDirectory("superblock-wallets");
    network = TestDevnet.start(data, client);
    devnet = network.devnet();
  }

  @AfterAll
  void stop() {
    if (network != null) {
      network.close();
    }
    if (data != null) {
      DataDirectory.delete(data);
    }
  }

  @Test
  void viemWorks() throws Exception {
    play("node", "with-viem.js", 0);
  }

  @Test
  void ethersWorks() throws Exception {
    play("node", "with-ethers.js", 1);
  }

  @Test
  void web3PyWorks() throws Exception {
    assumeTrue(
        succeeds("sh", "-c", "python3 -c 'import web3'"),
        "web3.py is missing: pip install -r src/test/wallets/requirements.txt");
    play("python3", "with_web3.py", 2);
  }

  @Test
  void anXtAndALocalTransactionWaitForEachOthersNonces() {
    var user = Accounts.user(3);
    var a = new NodeClient(rpc(A));
    var b = new NodeClient(rpc(B));
    BiFunction<NodeClient, Integer, Bytes> pay =
        (rollup, nonce) ->
            user.sign(rollup.chain(), nonce, Optional.of(user.address()), Bytes.EMPTY, 21_000);
    var gas = 21_000 + XtBinding.ENTRY_GAS;
    var self = Optional.of(user.address());
    var xt =
        network
            .console()
            .submit(
                new Demos(devnet.endpoints().sequencers(), new SecureRandom())
                    .newXt()
                    .add(A, user.signingKey(), DevKey.unsigned(1, self, Bytes.EMPTY, gas))
                    .add(B, user.signingKey(), DevKey.unsigned(0, self, Bytes.EMPTY, gas))
                    .sign());
    await().atMost(LIMIT).until(() -> Boolean.TRUE.equals(network.report(xt).heldBack()));

    assertThat(b.nextNonce(user.address())).as("while A has a gap").isZero();
    var after = b.send(pay.apply(b, 1));
    a.send(pay.apply(a, 0));

    await().atMost(LIMIT).until(() -> b.blockOf(after).isPresent());
  }

  /** The contract needs several times the gas that it uses, since each call keeps 1/64 back. */
  @Test
  void theCommandLineSendsCallsThatNestDeeply() throws Exception {
    var user = Accounts.user(9);
    var a = new NodeClient(rpc(A));
    var nonce = a.nextNonce(user.address());
    var creation =
        a.send(user.sign(a.chain(), nonce, Optional.empty(), Bytes.fromHex(NESTING), 200_000));
    await().atMost(LIMIT).until(() -> a.blockOf(creation).isPresent());
    var contract =
        ContractUtils.generateContractAddress(user.address().toString(), BigInteger.valueOf(nonce));
    var calls =
        """
        {"legs": [{"chainId": %s, "calls": [{"to": "%s", "data": "0x%s"}]},
                  {"chainId": %s, "calls": [{"to": "%s", "value": "1"}]}]}\
        """
            .formatted(A, contract, "00".repeat(100), B, Accounts.user(8).address());

    assertThat(send(Exit.NO, user, calls)).contains("could also run alone", "Nothing was signed");
    assertThat(send(Exit.OK, user, calls, "--allow-unsafe-alone")).contains("blocks");
  }

  /** Runs {@code superblock xt submit}, checks its exit code, and returns all that it printed. */
  String send(int exit, DevKey user, String calls, String... options) throws IOException {
    var key = Files.writeString(data.resolve("user.key"), user.privateKey());
    var file = Files.writeString(data.resolve("calls.json"), calls);
    var words = new ArrayList<>(List.of("xt", "submit", file.toString(), "--key-file=" + key));
    words.add("--url=" + devnet.endpoints().console());
    words.add("--mailbox=" + MailboxContract.address(Accounts.owner().address()));
    words.addAll(List.of(options));
    var out = new StringWriter();
    var code =
        SuperblockCli.commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(out))
            .execute(words.toArray(String[]::new));
    assertThat(code).as("%s", out).isEqualTo(exit);
    return out.toString();
  }

  private void play(String program, String script, int user) throws Exception {
    var succeeded =
        succeeds(
            program,
            script,
            Accounts.user(user).privateKey(),
            ECHO,
            rpc(A).toString(),
            rpc(B).toString());
    assertThat(succeeded).as(Files.readString(data.resolve("script.log"))).isTrue();
  }

  boolean succeeds(String... command) throws IOException, InterruptedException {
    var process =
        new ProcessBuilder(command)
            .directory(Path.of("src/test/wallets").toFile())
            .redirectErrorStream(true)
            .redirectOutput(data.resolve("script.log").toFile())
            .start();
    try {
      return process.waitFor(LIMIT) && process.exitValue() == 0;
    } finally {
      process.destroyForcibly();
    }
  }

  URI rpc(ChainId chain) {
    return network.console().rpcUrl(chain);
  }
}
