package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.WebSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.api.Problem;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.AccessListEntry;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.codec.TerminationCodec;
import network.superblock.messages.envelope.VoteSignatures;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.protocol.message.termination.PartnerStatement;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.service.simulation.AccountsJson;
import network.superblock.testkit.RawHttp;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The sequencer as wallets see it, in go-ethereum's words and codes. */
@Timeout(180)
@Tag("acceptance")
class JsonRpcIT {

  @AutoClose private static TestNetwork network;
  private static TestRollup rollup;
  private static RunningSequencer sequencer;

  @BeforeAll
  static void start() {
    network = TestNetwork.start();
    rollup = network.closing(TestRollup.onAnvil(71_041, network.clock()));
    sequencer = RunningSequencer.start(network, rollup).awaitReady();
  }

  @Test
  void givesNoncesWithoutThePublisherAndGuessesNothingElse() {
    var nonce =
        sequencer.call("eth_getTransactionCount", TestRollup.BOB.address().toString(), "pending");
    assertThat(nonce.path("result").asString()).isEqualTo("0x0");
    var bob = TestRollup.BOB.address().toString();
    var sender = sequencer.call(AccountsJson.SENDER_METHOD, bob).path("result");
    assertThat(sender.path("nonce").asString()).isEqualTo("0x0");
    assertThat(sender.path("balance"))
        .isEqualTo(rollup.client().read("eth_getBalance", bob, "latest"));
    fails(-32603, sequencer.call("eth_sendXTransaction", Map.of("transactions", List.of())));
    fails(-32000, sequencer.call("eth_getBlockByNumber", "finalized", false));
    fails(-32602, sequencer.call("eth_sendXTransaction", "0xzz"));
  }

  @ParameterizedTest
  @EnumSource(names = {"ACCESS_LIST", "DYNAMIC_FEE", "SET_CODE"})
  void refusesATransactionOfAnXt(Transaction.Type type) {
    var key = TestRollup.ALICE;
    var fee = Wei.of(10_000_000_000L);
    var to = TestRollup.BOB.address();
    var authorizations =
        type == Transaction.Type.SET_CODE
            ? List.of(Authorization.sign(rollup.chain(), to, 9, key))
            : List.<Authorization>of();
    var entry = new XtBinding(Hash32.ZERO, Instant.EPOCH).entry(rollup.mailbox());
    var entries = List.of(entry, new AccessListEntry(to, List.of()));
    var body =
        new Transaction(
            type, 0, 100_000, fee, fee, Optional.of(to), fee, Bytes.EMPTY, entries, authorizations);
    var raw = SignedTransaction.sign(body, key, rollup.chain()).raw();

    var response = sequencer.call("eth_sendRawTransaction", raw.toString());

    assertThat(response.at("/error/message").asString()).contains("part of an xT");
    var wrapped = RlpString.of(raw).encoded().toString();
    assertThat(sequencer.call("eth_sendRawTransaction", wrapped).has("error")).isTrue();
    assertThat(
            sequencer
                .call("eth_sendRawTransactionSync", raw.toString())
                .at("/error/message")
                .asString())
        .contains("part of an xT");
    assertThat(rollup.client().mempoolNonces(key.address())).isEmpty();
  }

  @Test
  void aSynchronousSendKeepsATransactionThatCannotRunOutOfTheMempool() {
    var key = TestRollup.ALICE;
    var fee = Wei.of(10_000_000_000L);
    var to = TestRollup.BOB.address();
    var gapped =
        SignedTransaction.sign(
            Transaction.call(1, 21_000, fee, fee, to, Bytes.EMPTY), key, rollup.chain());
    var cheap =
        SignedTransaction.sign(
            Transaction.call(0, 21_000, Wei.ZERO, Wei.ZERO, to, Bytes.EMPTY), key, rollup.chain());

    var gap = sequencer.call("eth_sendRawTransactionSync", gapped.raw().toString(), 300);
    var unready = sequencer.call("eth_sendRawTransactionSync", cheap.raw().toString(), 300);

    fails(6, gap);
    assertThat(gap.at("/error/data").asString()).isEqualTo("0x0");
    fails(5, unready);
    assertThat(unready.at("/error/data").asString()).isEqualTo(cheap.hash().toString());
    assertThat(rollup.client().mempoolNonces(key.address())).isEmpty();
  }

  @Test
  void namesWhatAWalletNeedsForTheBinding() {
    var response = sequencer.call("superblock_getNetwork").path("result");

    assertThat(response.path("networkId").asString()).isEqualTo(TestNetwork.ID.value());
    assertThat(response.path("mailbox").asString()).isEqualTo(rollup.mailbox().toString());
  }

  @Test
  void onlyThePartnerInAStartedInstanceMayAskToFinishIt() {
    var partner = new ChainId(71_042);
    var ofPartner = TestNetwork.keyOf(new Sender.Sequencer(partner));
    var ofLeader = TestNetwork.keyOf(new Sender.Publisher(Role.SLOT_SERVICE, "any"));

    fails(-32000, terminate(partner, TestRollup.ALICE, ofLeader));
    fails(-32000, terminate(partner, ofPartner, ofPartner));
    fails(-32602, sequencer.call(TerminationRequest.METHOD, "0xff"));
    fails(-32602, sequencer.call(TerminationRequest.METHOD, "0x" + "00".repeat(513)));
    assertThat(terminate(partner, ofPartner, ofLeader).has("result")).isTrue();
    assertThat(sequencer.call(TerminationRequest.METHOD).path("result").toString())
        .isEqualTo("{\"chainId\":71041,\"leads\":true}");
  }

  private static JsonNode terminate(ChainId from, SigningKey promiser, SigningKey starter) {
    var signatures = new VoteSignatures(TestNetwork.ID);
    var instance = new InstanceId(new Slot(1), new SequenceNumber(0));
    var word = new PartnerStatement(PartnerStatement.Kind.PROMISE, instance, Hash32.ZERO, from);
    var promise = word.signed(signatures.sign(word.statement(), promiser));
    var start = new TerminationRequest(promise, Bytes.EMPTY).startStatement(rollup.chain());
    var request = new TerminationRequest(promise, signatures.sign(start, starter));
    return sequencer.call(TerminationRequest.METHOD, TerminationCodec.encode(request).toString());
  }

  @Test
  void labelsNoMetricWithAMethodThatAUserInvents() {
    fails(-32601, sequencer.call("eth_invented"));
    sequencer.call("eth_chainId");
    var calls = sequencer.service().client().actuator().metric("superblock.rpc.calls");
    assertThat(calls.availableTags().toString())
        .contains("forwarded:eth_chainId")
        .doesNotContain("eth_invented");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "anvil_setBalance",
        "anvil_dumpState",
        "evm_mine",
        "evm_revert",
        "hardhat_reset",
        "debug_traceTransaction",
        "admin_peers",
        "personal_unlockAccount",
        "miner_stop",
        "txpool_content",
        "eth_sendTransaction",
        "eth_createAccessList",
        "eth_simulateV1",
        "eth_getAccount",
        "eth_sign",
        "eth_signTransaction",
        "eth_sendUnsignedTransaction",
        "testing_buildBlockV1",
        "no_suchMethod",
        "",
        "eth_sendRawTransaction "
      })
  void refusesWhatIsNotOnTheList(String method) {
    var response = sequencer.call(method);
    fails(-32601, response);
    assertThat(response.at("/error/message").asString())
        .isEqualTo("the method " + method + " does not exist/is not available");
  }

  @Test
  void passesReadsOnWithTheNodesResponse() {
    assertThat(sequencer.call("eth_chainId").path("result").asString()).isEqualTo("0x11581");
    assertThat(sequencer.call("eth_accounts").path("result")).isEmpty();
    assertThat(sequencer.call("eth_getBlockByNumber", "0x0", false).at("/result/number").asString())
        .isEqualTo("0x0");
    assertThat(sequencer.call("eth_getBlockByNumber", "0xffffff", false).path("result").isNull())
        .isTrue();
    fails(-32602, sequencer.call("eth_getBalance", "no address", "latest"));
    fails(-32602, sequencer.call("eth_getTransactionByHash", "0x12"));
    fails(-32602, sequencer.call("eth_getTransactionCount", 5, "pending"));
    fails(-32602, sequencer.call("eth_sendRawTransaction"));
    fails(-32602, sequencer.call("eth_sendRawTransaction", "dead"));
  }

  @Test
  void reportsABoundedNumberOfAccountsInOneCall() {
    var nobody = Address.fromHex("fe".repeat(20));
    var most = Collections.nCopies(AccountsJson.MAX_ACCOUNTS, nobody);

    var response = sequencer.call(AccountsJson.METHOD, AccountsJson.request(most)).path("result");

    var states = AccountsJson.states(new ChainId(1), most, response);
    assertThat(states.states().values()).containsExactly(new AccountStates.State(0, Wei.ZERO));
    var tooMany = Collections.nCopies(most.size() + 1, nobody);
    fails(-32602, sequencer.call(AccountsJson.METHOD, AccountsJson.request(tooMany)));
    fails(-32602, sequencer.call(AccountsJson.METHOD, List.of(5)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "-32700 | {",
        "-32700 | ``",
        "-32700 | [{]",
        "-32600 | 5",
        "-32700 | {}}",
        "-32600 | null",
        "-32600 | \"eth_chainId\"",
        "-32600 | {}",
        "-32600 | []",
        "-32600 | {\"id\":1,\"method\":5}",
        "-32600 | {\"id\":{},\"method\":\"eth_chainId\"}",
        "-32602 | {\"id\":1,\"method\":\"eth_chainId\",\"params\":{}}",
        "-32602 | {\"id\":1,\"method\":\"eth_sendRawTransaction\",\"params\":[{}]}"
      })
  void respondsToMalformedCallsWithTheirCode(int code, String body) {
    fails(code, sequencer.post(body));
  }

  @Test
  void respondsToABatchInOrderAndChecksEachCall() {
    var responses =
        sequencer.post(
            """
            [{"jsonrpc":"2.0","id":"a","method":"eth_chainId"},
             {"jsonrpc":"2.0","id":2,"method":"evm_mine"},
             7,
             {"jsonrpc":"2.0","id":3,"method":"eth_blockNumber","params":[]}]
            """);
    assertThat(responses).hasSize(4);
    assertThat(responses.get(0).path("id").asString()).isEqualTo("a");
    assertThat(responses.get(0).path("result").asString()).isEqualTo("0x11581");
    fails(-32601, responses.get(1));
    fails(-32600, responses.get(2));
    assertThat(responses.get(3).path("id").asInt()).isEqualTo(3);
    assertThat(responses.get(3).path("result").asString()).startsWith("0x");
  }

  @Test
  void boundsTheSocketsOfOneCallerAndGivesTheirCapacityBack() {
    var sockets = new ArrayList<WebSocket>();
    try {
      for (var i = 0; i < 16; i++) {
        assertThat(subscribe(sockets)).contains("result");
      }
      assertThat(subscribe(sockets)).doesNotContain("result");
      sockets.getFirst().abort();
      // The connection's permit must be free before the ping after 30 s would find that the peer is
      // gone.
      await().atMost(Duration.ofSeconds(25)).until(() -> subscribe(sockets).contains("result"));
    } finally {
      sockets.forEach(WebSocket::abort);
    }
  }

  /** Opens one more socket, and gives its first response or the reason why it was closed. */
  private static String subscribe(List<WebSocket> sockets) {
    var response = new CompletableFuture<String>();
    var listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            response.complete(text.toString());
            return response;
          }

          @Override
          public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            response.complete(reason);
            return response;
          }

          @Override
          public void onError(WebSocket socket, Throwable error) {
            response.complete(error.toString());
          }
        };
    sockets.add(sequencer.service().raw().webSocket("/", listener));
    var _ =
        sockets
            .getLast()
            .sendText("{\"id\":1,\"method\":\"eth_subscribe\",\"params\":[\"logs\"]}", true);
    return response.join();
  }

  @Test
  void countsEachCallOfABatchAgainstTheCallersLimit() {
    var limit =
        Map.of(
            "superblock.security.limit.per-address", 12, "superblock.security.limit.period", "1d");
    try (var other = TestRollup.onAnvil(71_049, network.clock());
        var limited = RunningSequencer.start(network, other, limit).awaitReady()) {
      var responses =
          limited.post(
              Stream.of("newBlockFilter", "chainId", "chainId", "chainId")
                  .map("{\"id\":1,\"method\":\"eth_%s\"}"::formatted)
                  .collect(Collectors.joining(",", "[", "]")));
      assertThat(responses)
          .map(response -> response.has("result"))
          .containsExactly(true, true, true, false);
      fails(-32005, responses.get(3));
    }
  }

  @Test
  void boundsBatchesAndBodies() {
    String many =
        IntStream.range(0, 1001)
            .mapToObj(i -> "{\"id\":" + i + ",\"method\":\"eth_chainId\"}")
            .collect(Collectors.joining(",", "[", "]"));
    fails(-32600, sequencer.post(many));
    var tooLarge = sequencer.service().raw().post("/", "[\"" + "a".repeat(10 << 20) + "\"]");
    assertThat(tooLarge.status()).isEqualTo(413);
    assertThat(tooLarge.as(Problem.class).type()).isNotBlank();
    var deep = "[".repeat(100_000);
    fails(-32700, sequencer.post(deep));
  }

  @Test
  void showsWhereItStandsAndWhatHappened() {
    ScriptedPublisher.start(network).open(rollup);
    sequencer.awaitInSync();
    sequencer.makeBlocks(network.clock(), 3);
    var report = sequencer.report();
    assertThat(report.chainId().value()).isEqualTo(71_041);
    assertThat(report.head().orElseThrow().number().value())
        .isEqualTo(rollup.height())
        .isEqualTo(4);

    var all = events(0, 3);
    assertThat(all).extracting(RawHttp.Event::name).containsOnly("block");
    assertThat(events(all.getFirst().id(), 2))
        .extracting(RawHttp.Event::id)
        .containsExactly(all.get(1).id(), all.get(2).id());
    assertThat(sequencer.service().raw().get("/v3/api-docs").json().path("paths").propertyNames())
        .contains("/", "/api/v1/sequencer", "/api/v1/sequencer/events");
  }

  private static List<RawHttp.Event> events(long after, int count) {
    try (var events = sequencer.service().raw().eventsAfter("/api/v1/sequencer/events", after)) {
      return events.next(count);
    }
  }

  private static void fails(int code, JsonNode response) {
    assertThat(response.at("/error/code").asInt()).as("%s", response).isEqualTo(code);
    assertThat(response.path("jsonrpc").asString()).isEqualTo("2.0");
    assertThat(response.has("id")).isTrue();
  }
}
