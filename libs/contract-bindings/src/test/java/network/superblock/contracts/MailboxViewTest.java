package network.superblock.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import network.superblock.contracts.MailboxView.MissingRead;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.CallFrame;
import network.superblock.ethereum.block.CallFrame.Kind;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import org.junit.jupiter.api.Test;

/** Which calls of a trace count. */
class MailboxViewTest {

  private static final ChainId HERE = new ChainId(77777);
  private static final ChainId THERE = new ChainId(88888);
  private static final Address MAILBOX = address("aa");
  private static final Address APP = address("bb");
  private static final Address PEER = address("cc");
  private static final Optional<String> REVERTED = Optional.of("execution reverted");
  // The error's selector, as the contract's ABI has it.
  private static final Bytes MESSAGE_NOT_FOUND = Bytes.fromHex("f62f292e");

  private final MailboxView view = new MailboxView(HERE, MAILBOX);

  @Test
  void writesBeforeTheMissingReadCount() {
    var root = undone(write("1"), write("2"), missingRead());

    assertThat(missing(root).header()).isEqualTo(awaited());
    assertThat(missing(root).writesBefore()).containsExactly(message("1"), message("2"));
  }

  @Test
  void writesAfterTheMissingReadDoNotCount() {
    assertThat(missing(undone(write("1"), missingRead(), write("2"))).writesBefore())
        .containsExactly(message("1"));
  }

  @Test
  void writesOfSubCallsThatWereUndoneDoNotCount() {
    var undoneBefore = undone(write("1"));
    var lasting = frame(Kind.CALL, APP, Optional.empty(), write("2"));

    assertThat(missing(undone(undoneBefore, lasting, missingRead())).writesBefore())
        .containsExactly(message("2"));
  }

  @Test
  void aReadDeepInsideIsFoundWithTheWritesOfEveryLevel() {
    var inner = undone(write("2"), missingRead());

    assertThat(missing(undone(write("1"), inner)).writesBefore())
        .containsExactly(message("1"), message("2"));
  }

  @Test
  void theLastMissingReadIsTheCause() {
    var caught = undone(missingRead());
    var fatal = undone(write("1"), missingRead());

    assertThat(missing(undone(caught, fatal)).writesBefore()).containsExactly(message("1"));
  }

  @Test
  void aTransactionThatSucceedsLacksNothing() {
    var root = frame(Kind.CALL, APP, Optional.empty(), undone(missingRead()));

    assertThat(view.missingReadOf(root)).isEmpty();
  }

  @Test
  void aContractThatOnlyPretendsLacksNothing() {
    var pretended =
        new CallFrame(
            Kind.CALL,
            APP,
            Optional.of(PEER),
            Bytes.EMPTY,
            missingRead().output(),
            REVERTED,
            List.of());

    assertThat(view.missingReadOf(undone(pretended))).isEmpty();
  }

  private MissingRead missing(CallFrame root) {
    return view.missingReadOf(root).orElseThrow();
  }

  private static CallFrame undone(CallFrame... calls) {
    return frame(Kind.CALL, APP, REVERTED, calls);
  }

  private static CallFrame frame(
      Kind kind, Address to, Optional<String> failure, CallFrame... calls) {
    return new CallFrame(
        kind, APP, Optional.of(to), Bytes.EMPTY, Bytes.EMPTY, failure, List.of(calls));
  }

  private static CallFrame write(String data) {
    return new CallFrame(
        Kind.CALL,
        APP,
        Optional.of(MAILBOX),
        TestCalls.write(message(data)),
        Bytes.EMPTY,
        Optional.empty(),
        List.of());
  }

  private static CallFrame missingRead() {
    // The error has the same arguments as the function that computes the key.
    var arguments = TestCalls.messageKey(awaited()).input();
    return new CallFrame(
        Kind.CALL,
        APP,
        Optional.of(MAILBOX),
        TestCalls.read(awaited()).input(),
        MESSAGE_NOT_FOUND.concat(arguments.slice(4, arguments.size())),
        REVERTED,
        List.of());
  }

  private static MailboxMessage message(String data) {
    return new MailboxMessage(
        new MailboxHeader(HERE, THERE, APP, PEER, Hash32.ZERO, Bytes.of((byte) 'x')),
        Bytes.of(data.getBytes(java.nio.charset.StandardCharsets.UTF_8)));
  }

  private static MailboxHeader awaited() {
    return new MailboxHeader(THERE, HERE, PEER, APP, Hash32.ZERO, Bytes.of((byte) 'y'));
  }

  private static Address address(String octet) {
    return Address.fromHex(octet.repeat(20));
  }
}
