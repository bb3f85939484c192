package network.superblock.contracts;

import static network.superblock.contracts.TestValues.event;
import static network.superblock.contracts.TestValues.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import network.superblock.contracts.TestChain.Outcome;
import network.superblock.contracts.TestChain.Sending;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxEvent.Begun;
import network.superblock.protocol.mailbox.MailboxEvent.Ended;
import network.superblock.protocol.mailbox.MailboxHashChain;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxKey;
import network.superblock.protocol.mailbox.MailboxMessage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The mailbox on a real node that mines whole blocks. */
class MailboxIT {

  private static final ChainId PEER = new ChainId(88888);
  private static final Address APP = Address.fromHex("11".repeat(20));
  private static final Address PEER_APP = Address.fromHex("22".repeat(20));
  private static final XtId XT = new XtId(Hash32.fromHex("a1".repeat(32)));
  private static final XtId NEXT_XT = new XtId(Hash32.fromHex("a2".repeat(32)));
  private static final String CLOSED =
      "Superblock: this call crosses rollups. Use the network's wallet RPC or its SDK";

  // The specification's vector.
  private static final Hash32 ROOT_AFTER_ONE =
      Hash32.fromHex("e711e6199eea934d9e86897975d28b624f33c3630168b9d41d9299a405c9d1af");

  private static TestChain chain;
  private static ChainId own;

  private Address coordinator;
  private Address mailbox;

  @BeforeAll
  static void startNode() {
    chain = TestChain.start(77777);
    own = chain.id();
    chain.funded(APP);
    chain.funded(PEER_APP);
  }

  @AfterAll
  static void stopNode() {
    chain.close();
  }

  @BeforeEach
  void deploy() {
    coordinator = chain.newAccount();
    mailbox = chain.deployMailbox(coordinator);
  }

  @Test
  void itsCodeFollowsFromTheArtifactAndTheOwner() {
    assertThat(chain.codeAt(mailbox))
        .isEqualTo(MailboxContract.code(coordinator))
        .isNotEqualTo(MailboxContract.code(APP));
  }

  @Test
  void theLegsOfAnXtReadWhatWasDeliveredAndWrite() {
    var block = succeeding(begin(XT, incoming("PONG")), read("PONG"), write("PING"), end());

    assertThat(readBy(block.get(1))).isEqualTo(text("Hello"));
    assertThat(block)
        .flatExtracting(Outcome::logs)
        .extracting(log -> event(own, log))
        .containsExactly(
            new Begun(XT, new TreeSet<>()),
            new Consumed(incoming("PONG")),
            new Written(outgoing("PING")),
            new Ended());
    assertThat(inboxRoot()).isEqualTo(MailboxHashChain.append(Hash32.ZERO, incoming("PONG")));
    assertThat(outboxRoot()).isEqualTo(ROOT_AFTER_ONE);
  }

  @Test
  void anXtWithoutMessagesChangesBothRootsForEachPartner() {
    var third = new ChainId(5);
    var partners = new TreeSet<>(Set.of(PEER, third));
    var begin = MailboxContract.begin(chain.nextBlock(), XT, partners, List.of());

    var log = succeeding(new Sending(coordinator, mailbox, begin)).getFirst().logs().getFirst();

    assertThat(event(own, log)).isEqualTo(new Begun(XT, partners));
    assertThat(log).isEqualTo(new Begun(XT, partners).toLog(mailbox));
    assertThat(inboxRoot())
        .isEqualTo(MailboxHashChain.append(Hash32.ZERO, XT))
        .isEqualTo(outboxRoot())
        .isEqualTo(chain.read(mailbox, MailboxContract.inboxRoot(third)));
  }

  @Test
  void aSecondReadReverts() {
    var block = mined(begin(XT, incoming("PONG")), read("PONG"), read("PONG"), end());

    var again = "MessageAlreadyRead(key: " + MailboxKey.of(header("PONG")) + ")";
    assertThat(refusals(block)).containsExactly("", "", again, "");
    assertThat(inboxRoot()).isEqualTo(MailboxHashChain.append(Hash32.ZERO, incoming("PONG")));
  }

  @Test
  void xtsOfABlockFollowEachOther() {
    var wordy = message(incoming("LONG").header(), "more than one word, ".repeat(9));
    var empty = message(incoming("").header(), "");

    var block =
        succeeding(
            begin(XT, wordy, incoming("PONG")),
            write("PING"),
            read("PONG"),
            read("LONG"),
            begin(NEXT_XT, empty),
            read(""),
            write("AGAIN"),
            end());

    assertThat(readBy(block.get(3))).isEqualTo(wordy.data());
    assertThat(readBy(block.get(5))).isEqualTo(Bytes.EMPTY);
    assertThat(inboxRoot()).isEqualTo(chainedRoot(incoming("PONG"), wordy, empty));
    assertThat(outboxRoot()).isEqualTo(chainedRoot(outgoing("PING"), outgoing("AGAIN")));
  }

  @Test
  void isClosedBeforeBehindAndBetweenTheXtsOfBlocks() {
    assertThat(chain.refusal(APP, mailbox, write("PING").input()).text()).isEqualTo(CLOSED);
    assertThat(chain.refusal(APP, mailbox, read("PONG").input()).text()).isEqualTo(CLOSED);
    assertThat(chain.refusal(coordinator, mailbox, MailboxContract.end()).text()).isEqualTo(CLOSED);

    var block =
        mined(write("PING"), begin(XT, incoming("PONG")), end(), read("PONG"), write("PING"));

    assertThat(refusals(block)).containsExactly(CLOSED, "", "", CLOSED, CLOSED);
    assertThat(outboxRoot()).isEqualTo(Hash32.ZERO);
  }

  @Test
  void closesWithTheBlockEvenWithoutAnEnd() {
    succeeding(begin(XT, incoming("PONG")), write("PING"));

    assertThat(refusals(mined(read("PONG"), write("AGAIN")))).containsExactly(CLOSED, CLOSED);
  }

  @Test
  void beginsInNoBlockButTheOneItNames() {
    var next = chain.nextBlock();
    var late = MailboxContract.begin(next, XT, Set.of(), List.of(incoming("PONG")));
    succeeding(begin(XT), end());

    var block = mined(new Sending(coordinator, mailbox, late), read("PONG"));

    assertThat(refusals(block))
        .containsExactly("WrongBlock(named: %s, current: %s)".formatted(next, next.next()), CLOSED);
  }

  @Test
  void obeysItsCoordinatorOnly() {
    var begin = MailboxContract.begin(chain.nextBlock(), XT, Set.of(), List.of(incoming("PONG")));
    for (var input : List.of(begin, MailboxContract.end())) {
      assertThat(chain.refusal(APP, mailbox, input).text())
          .isEqualTo("NotCoordinator(caller: " + APP + ")");
    }

    chain.send(coordinator, mailbox, MailboxContract.setCoordinator(Address.ZERO));

    assertThat(chain.read(mailbox, MailboxContract.coordinator())).isEqualTo(Address.ZERO);
    assertThat(refusals(mined(begin(XT))))
        .containsExactly("NotCoordinator(caller: " + coordinator + ")");
  }

  /** Not even in the coordinator's own transaction may a contract open or close the mailbox. */
  @Test
  void aLegCannotBeginOrEnd() {
    var contract = chain.deploy(APP, forwarder(mailbox));
    var begin =
        MailboxContract.begin(chain.nextBlock(), NEXT_XT, Set.of(), List.of(incoming("FORGED")));

    var block =
        mined(
            begin(XT, incoming("PONG")),
            new Sending(APP, contract, begin),
            new Sending(coordinator, contract, MailboxContract.end()),
            read("FORGED"),
            read("PONG"),
            end());

    var refused = "NotCoordinator(caller: " + contract + ")";
    assertThat(refusals(block))
        .containsExactly(
            "", refused, refused, new Revert.MessageNotFound(header("FORGED")).text(), "", "");
  }

  @Test
  void whatAnXtDidNotReadIsVoidInTheNext() {
    var sameBlock = mined(begin(XT, incoming("PONG")), begin(NEXT_XT), read("PONG"), end());
    succeeding(begin(XT, incoming("PONG")), end());
    var nextBlock = mined(begin(NEXT_XT, incoming("NEW")), read("PONG"));

    var missing = new Revert.MessageNotFound(header("PONG")).text();
    assertThat(refusals(sameBlock)).containsExactly("", "", missing, "");
    assertThat(refusals(nextBlock)).containsExactly("", missing);
    assertThat(inboxRoot()).isEqualTo(Hash32.ZERO);
  }

  /** Its first run stayed without its message; the second gets it, and another one beside it. */
  @Test
  void anXtRunsAgain() {
    var first = mined(begin(XT), write("PING"), read("PONG"), end());
    assertThat(refusals(first).get(2)).startsWith("no message");

    succeeding(
        begin(XT, incoming("PONG"), incoming("MORE")),
        write("PING"),
        read("PONG"),
        read("MORE"),
        end());

    assertThat(inboxRoot()).isEqualTo(chainedRoot(incoming("PONG"), incoming("MORE")));
    assertThat(outboxRoot()).isEqualTo(chainedRoot(outgoing("PING"), outgoing("PING")));
  }

  /** Within an xT a receiver could not tell the two apart; in another xT it is another message. */
  @Test
  void takesAHeaderOnceInAnXt() {
    var block =
        mined(begin(XT), write("PING"), write("PING"), begin(NEXT_XT), write("PING"), end());

    var exists = "MessageExists(key: " + MailboxKey.of(outgoing("PING").header()) + ")";
    assertThat(refusals(block)).containsExactly("", "", exists, "", "", "");
    assertThat(outboxRoot()).isEqualTo(chainedRoot(outgoing("PING"), outgoing("PING")));
  }

  @Test
  void showsAMessageToItsReceiverOnly() {
    var stranger = new Sending(PEER_APP, mailbox, read("PONG").input());

    assertThat(refusals(mined(begin(XT, incoming("PONG")), stranger)).getLast())
        .startsWith("no message");
  }

  @Test
  void refusesToWriteToItsOwnChain() {
    var header = new MailboxHeader(own, own, APP, PEER_APP, AbiWord.of(42), text("PING"));
    var write = TestCalls.write(message(header, "Hello"));

    assertThat(refusals(mined(begin(XT), new Sending(APP, mailbox, write))))
        .containsExactly("", "InvalidRecipientChain(chainId: 77777)");
  }

  /** Names no partner, so the roots show only the messages. */
  private Sending begin(XtId xt, MailboxMessage... messages) {
    return new Sending(
        coordinator,
        mailbox,
        MailboxContract.begin(chain.nextBlock(), xt, Set.of(), Arrays.asList(messages)));
  }

  private Sending end() {
    return new Sending(coordinator, mailbox, MailboxContract.end());
  }

  private Sending read(String label) {
    return new Sending(APP, mailbox, TestCalls.read(header(label)).input());
  }

  private Sending write(String label) {
    return new Sending(APP, mailbox, TestCalls.write(outgoing(label)));
  }

  private static List<Outcome> mined(Sending... transactions) {
    return chain.block(List.of(transactions));
  }

  private static List<Outcome> succeeding(Sending... transactions) {
    var block = mined(transactions);
    assertThat(refusals(block)).containsOnly("");
    return block;
  }

  /** Why each transaction failed; nothing where it did not. */
  private static List<String> refusals(List<Outcome> block) {
    return block.stream().map(Outcome::refusal).toList();
  }

  private static Bytes readBy(Outcome outcome) {
    return TestCalls.read(header("")).read(outcome.output());
  }

  /** Calls {@code target} with whatever it is called with, and reverts as that does. */
  private static Bytes forwarder(Address target) {
    return Bytes.fromHex(
        "602e8060095f395ff3365f5f375f5f365f5f73%s5af13d5f5f3e602a573d5ffd5b3d5ff3"
            .formatted(target.bytes().toHex()));
  }

  private static MailboxHeader header(String label) {
    return incoming(label).header();
  }

  private static MailboxMessage incoming(String label) {
    return message(
        new MailboxHeader(PEER, own, PEER_APP, APP, AbiWord.of(42), text(label)), "Hello");
  }

  private static MailboxMessage outgoing(String label) {
    return message(
        new MailboxHeader(own, PEER, APP, PEER_APP, AbiWord.of(42), text(label)), "Hello");
  }

  private static MailboxMessage message(MailboxHeader header, String data) {
    return new MailboxMessage(header, text(data));
  }

  private static Hash32 chainedRoot(MailboxMessage... messages) {
    var root = Hash32.ZERO;
    for (var message : messages) {
      root = MailboxHashChain.append(root, message);
    }
    return root;
  }

  private Hash32 outboxRoot() {
    return chain.read(mailbox, MailboxContract.outboxRoot(PEER));
  }

  private Hash32 inboxRoot() {
    return chain.read(mailbox, MailboxContract.inboxRoot(PEER));
  }
}
