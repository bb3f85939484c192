package network.superblock.cli.xt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.StatusResponse;
import network.superblock.api.xt.TransactionPosition;
import network.superblock.api.xt.XtSubmission;
import network.superblock.cli.NodeProxy;
import network.superblock.cli.StubResponses;
import network.superblock.cli.Terminal;
import network.superblock.cli.command.Exit;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.BindingCheck;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The network that prepares an xT may be hostile. The acceptance tests use a real one. */
@Timeout(120)
class SubmitCommandTest {

  private static final SigningKey KEY = SigningKey.fromHex("46".repeat(32));
  private static final Address TO = Address.fromHex("35".repeat(20));
  private static final Address MAILBOX = Address.fromHex("bb".repeat(20));
  private static final String OWN_MAILBOX = "--mailbox=" + MAILBOX;
  private static final List<ChainId> CHAINS = List.of(new ChainId(1), new ChainId(2));
  private static final String CALLS =
      """
      {'legs':[{'chainId':1,'calls':[{'to':'%1$s','data':'0x01'}]},
               {'chainId':2,'calls':[{'to':'%1$s','data':'0x01'}]}]}
      """
          .formatted(TO);

  /** The rollups' clock is far ahead of this machine's. */
  private static final Instant ROLLUP_TIME = Instant.parse("2200-01-01T00:00:00Z");

  @TempDir private Path directory;
  @AutoClose private NodeProxy network;
  private Instant deadline = ROLLUP_TIME.plusSeconds(600);

  @BeforeEach
  void start() throws IOException {
    network = new NodeProxy();
    network.results.put("eth_blockNumber", "'0x1'");
    network.results.put(
        "eth_getBlockByNumber", "{'timestamp':'0x%x'}".formatted(ROLLUP_TIME.getEpochSecond()));
  }

  @Test
  void signsTheUsersCallsAndFollowsTheXt() throws IOException {
    var xt = prepare(MAILBOX, TO);
    var printed = submit(CALLS, OWN_MAILBOX, "--print");
    assertSigned(printed);
    assertThat(submit(CALLS, OWN_MAILBOX, "--print").out()).isNotEqualTo(printed.out());

    network.canned.put(
        "/api/v1/xts", StubResponses.json(new StatusResponse(xt.id(), StatusName.QUEUED)));
    StubResponses.put(
        network.canned, StubResponses.xt(xt.id(), StatusName.QUEUED, StatusName.INCLUDED));
    var sent = submit(CALLS, OWN_MAILBOX, "--json");
    assertThat(sent.err()).containsPattern("^Sending xT 0x[0-9a-f]{64}");
    assertThat(sent.err().lines().skip(1))
        .containsExactly("Submitted xT " + xt.id(), "QUEUED", "INCLUDED");
    assertThat(sent.out()).startsWith("{\"xtId\":\"" + xt.id() + "\",\"status\":\"INCLUDED\"");

    StubResponses.put(network.canned, StubResponses.xt(xt.id(), StatusName.ABORTED));
    assertRefused(submit(CALLS, OWN_MAILBOX), "the xT ended ABORTED. No gas.");
  }

  @Test
  void sendsTheSameXtAgainAfterALostResponse() throws IOException {
    var xt = prepare(MAILBOX, TO);
    network.canned.put(
        "/api/v1/xts", StubResponses.json(new StatusResponse(xt.id(), StatusName.QUEUED)));
    StubResponses.put(network.canned, StubResponses.xt(xt.id(), StatusName.INCLUDED));

    network.dropsOnce.add("/api/v1/xts");
    assertThat(submit(CALLS, OWN_MAILBOX).out()).contains(xt.id().toString(), "INCLUDED");

    network.dropsOnce.add("/api/v1/xts");
    var signed =
        Files.writeString(directory.resolve("xt.json"), StubResponses.json(XtSubmission.of(xt)));
    assertRefused(
        Terminal.run("xt", "submit", signed.toString(), "--wait=0s", "--url=" + network.url()),
        "superblock xt watch " + xt.id());
  }

  @Test
  void warnsAgainstRepeatingABrokenXt() throws IOException {
    var xt = prepare(MAILBOX, TO);
    network.canned.put(
        "/api/v1/xts", StubResponses.json(new StatusResponse(xt.id(), StatusName.QUEUED)));
    StubResponses.put(
        network.canned, StubResponses.xt(xt.id(), StatusName.COMMITTED, StatusName.BROKEN));

    assertRefused(submit(CALLS, OWN_MAILBOX), "Do not send it again");
  }

  @Test
  void signsOnlyForTheMailboxThatTheUserNames() throws IOException {
    prepare(TO, TO);
    assertRefused(submit(CALLS, OWN_MAILBOX, "--print"), "yours is " + MAILBOX, "--mailbox");
    var unnamed = submit(CALLS, "--print");
    assertThat(unnamed.code()).isEqualTo(Exit.USAGE);
    assertThat(unnamed.err()).contains("SUPERBLOCK_MAILBOX");
  }

  @Test
  void signsWhatIsUnsafeAloneOnlyIfTheUserAllowsIt() throws IOException {
    prepare(MAILBOX, TO, new TransactionPosition(CHAINS.getLast(), 0));
    assertRefused(
        submit(CALLS, OWN_MAILBOX, "--print"), "transaction 0 on rollup 2", "--allow-unsafe-alone");
    assertSigned(submit(CALLS, OWN_MAILBOX, "--print", "--allow-unsafe-alone"));
  }

  @Test
  void signsNoOtherCallsHighFeesOrLateDeadline() throws IOException {
    prepare(MAILBOX, MAILBOX);
    assertRefused(submit(CALLS, OWN_MAILBOX), "binding belongs to other transactions");
    prepare(MAILBOX, TO);
    assertRefused(
        submit(CALLS, OWN_MAILBOX, "--max-fee=0.000000000000399999"),
        "the limit is 399999",
        "--max-fee");
    deadline = deadline.plusSeconds(3_600);
    prepare(MAILBOX, TO);
    assertRefused(submit(CALLS, OWN_MAILBOX), "over an hour away");
  }

  @Test
  void needsAKeyForEachCall() throws IOException {
    var second = Files.writeString(directory.resolve("second"), "47".repeat(32));
    assertRefused(submit(CALLS, OWN_MAILBOX, "--key-file=" + second), KEY.address().toString());
    assertRefused(submit(CALLS.replace("'to'", "'from'"), OWN_MAILBOX), "a call is from " + TO);
  }

  @Test
  void takesKeysForCallsAndNoneForASignedXt() throws IOException {
    var calls = Files.writeString(directory.resolve("unsigned.json"), "{\"legs\":[]}");
    assertRefused(Terminal.run("xt", "submit", calls.toString()), "Add --key-file");
    assertRefused(submit("{'transactions':[]}", OWN_MAILBOX), "Leave out --key-file");
  }

  @Test
  void namesTheMistakeInAFile() throws IOException {
    assertRefused(
        submit(CALLS.replace("'to'", "'too'"), OWN_MAILBOX),
        "/legs/0/calls/0/too: there is no such field");
    assertRefused(submit(CALLS.replace("0x", ""), OWN_MAILBOX), "/to: hex must start with 0x");
    assertRefused(submit("{}", OWN_MAILBOX), "legs", "missing");
    assertRefused(submit("", OWN_MAILBOX), "no JSON object");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'to':'0xcA11bde05977b3631167028862bE2a173976CA12' | /to: the address has a wrong EIP-55
          'data':'0x01','value':'1','value':'2000'          | "value" is given twice
          'data':'0x01','gas':90000.7                       | legs[0].calls[0].gas must be a whole number
          'data':'0x01','nonce':18446744073709551617        | legs[0].calls[0].nonce is out of range
          'value':'1000'                                    | to is missing
          """)
  void signsNoCallThatShowsItsOwnMistake(String call, String words) throws IOException {
    assertRefused(submit("{'legs':[{'chainId':1,'calls':[{" + call + "}]}]}", OWN_MAILBOX), words);
  }

  @Test
  void showsNoKeyThatIsGivenInPlaceOfTheCalls() throws IOException {
    var said = submit("ab".repeat(32), OWN_MAILBOX);
    assertRefused(said, "calls.json is not JSON (line 1");
    assertThat(said.err()).doesNotContain("abab");
  }

  @Test
  void doesNotAdviseAnotherKeyForADamagedOne() throws IOException {
    var key = Files.writeString(directory.resolve("short"), "4".repeat(63));
    var said = submit(CALLS, OWN_MAILBOX, "--key-file=" + key);
    assertRefused(said, key + ": a private key is 64 hex digits, but this has 63");
    assertThat(said.err()).doesNotContain("generate");
  }

  /** Asserts that the output is a bound xT with the user's call on each rollup. */
  private static void assertSigned(Terminal.Said said) {
    var legs =
        ApiJson.MAPPER.readValue(said.out(), XtSubmission.class).transactions().stream()
            .map(leg -> new TransactionRequest(leg.chainId(), leg.rawTransactions()));
    var bound =
        (BindingCheck.Bound) BindingCheck.of(new NetworkId("devnet"), new XtRequest(legs.toList()));
    assertThat(bound.signers()).containsExactly(KEY.address());
    assertThat(bound.legs()).map(BindingCheck.BoundLeg::chain).isEqualTo(CHAINS);
    assertThat(bound.legs().stream().flatMap(leg -> leg.transactions().stream()))
        .map(it -> it.body().recipient().orElseThrow())
        .containsExactly(TO, TO);
  }

  private static void assertRefused(Terminal.Said said, String... words) {
    assertThat(said.code()).as(said.toString()).isEqualTo(Exit.NO);
    assertThat(said.out()).isEmpty();
    assertThat(said.err()).contains(words);
  }

  /** Has the network respond with one call on each rollup, and returns that xT with signatures. */
  private XtRequest prepare(Address mailbox, Address to, TransactionPosition... unsafeAlone) {
    var call = Transaction.call(0, 100_000, Wei.of(2), Wei.of(1), to, Bytes.fromHex("0x01"));
    var xt = new XtBuilder(new NetworkId("devnet"), mailbox, deadline);
    CHAINS.forEach(chain -> xt.add(chain, KEY, call));
    var bound = xt.binding().attachTo(call, mailbox);
    var legs = new ArrayList<PreparedXt.PreparedLeg>();
    for (var chain : CHAINS) {
      var prepared =
          PreparedXt.PreparedTransaction.of(
              chain, KEY.address(), bound, PreparedXt.Format.STANDARD);
      legs.add(new PreparedXt.PreparedLeg(chain, List.of(prepared), List.of()));
    }
    var binding = new PreparedXt.Binding("devnet", xt.binding().hash(), deadline.getEpochSecond());
    network.canned.put(
        "/api/v1/xts/prepare",
        StubResponses.json(
            new PreparedXt(true, null, binding, legs, List.of(unsafeAlone), null, null)));
    return xt.sign();
  }

  private Terminal.Said submit(String calls, String... options) throws IOException {
    var key = Files.writeString(directory.resolve("key"), KEY.exportHex());
    var file = Files.writeString(directory.resolve("calls.json"), calls.replace('\'', '"'));
    var words =
        Stream.of("xt", "submit", file.toString(), "--key-file=" + key, "--url=" + network.url());
    return Terminal.run(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
  }
}
