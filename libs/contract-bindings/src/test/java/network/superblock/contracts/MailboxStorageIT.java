package network.superblock.contracts;

import static network.superblock.contracts.TestValues.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.trie.ProofResult;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxHashChain;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.mailbox.MailboxMessage;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;

/** Proofs address the mailbox's storage by slot, so its layout is a promise. */
class MailboxStorageIT {

  private static final ChainId PEER = new ChainId(88888);
  private static final Hash32 SESSION = AbiWord.of(42);

  @Test
  void provesTheRoots() {
    try (var chain = TestChain.start(77777)) {
      var app = chain.newAccount();
      var mailbox = chain.deployMailbox(app);
      var sent = message(new MailboxHeader(chain.id(), PEER, app, app, SESSION, text("PING")));
      var received = message(new MailboxHeader(PEER, chain.id(), app, app, SESSION, text("PONG")));
      var xt = new XtId(Hash32.ZERO);
      var begin = MailboxContract.begin(chain.nextBlock(), xt, Set.of(PEER), List.of(received));
      chain.block(
          Stream.of(
                  begin,
                  TestCalls.write(sent),
                  TestCalls.read(received.header()).input(),
                  MailboxContract.end())
              .map(input -> new TestChain.Sending(app, mailbox, input))
              .toList());

      var begun = MailboxHashChain.append(Hash32.ZERO, xt);
      assertThat(MailboxLayout.provenSlots(List.of(PEER)))
          .extracting(slot -> chain.prove(mailbox, slot))
          .containsExactlyInAnyOrder(
              new ProofResult.Present<>(MailboxHashChain.append(begun, sent)),
              new ProofResult.Present<>(MailboxHashChain.append(begun, received)));
      assertThat(chain.prove(mailbox, MailboxLayout.outboxRoot(PEER)))
          .isEqualTo(new ProofResult.Present<>(MailboxHashChain.append(begun, sent)));
      assertThat(chain.prove(mailbox, MailboxLayout.inboxRoot(chain.id())))
          .isEqualTo(new ProofResult.Absent<>());
    }
  }

  @Test
  void provesHowOftenABlockHasCalledBegin() {
    try (var chain = TestChain.start(77777)) {
      var app = chain.newAccount();
      var mailbox = chain.deployMailbox(app);
      for (var tops : List.of(2, 1)) {
        var block = chain.nextBlock();
        var begin = MailboxContract.begin(block, new XtId(Hash32.ZERO), Set.of(), List.of());
        chain.block(
            Stream.generate(() -> List.of(begin, MailboxContract.end()))
                .limit(tops)
                .flatMap(List::stream)
                .map(input -> new TestChain.Sending(app, mailbox, input))
                .toList());

        var word =
            ((ProofResult.Present<Hash32>) chain.prove(mailbox, MailboxLayout.BEGINS)).value();
        assertThat(MailboxLayout.beginsIn(block, word)).isEqualTo(tops);
        assertThat(MailboxLayout.beginsIn(block.next(), word)).isZero();
      }
    }
  }

  @Test
  void keepsTheOrderOfItsStorage() {
    assertThat(layoutOf(ContractArtifact.MAILBOX))
        .containsExactly(
            tuple("coordinator", 0, 0),
            tuple("_lastBlock", 0, 20),
            tuple("_begins", 0, 25),
            tuple("_isOpen", 0, 27),
            tuple("_delivered", 0, 28),
            tuple("inboxRoot", 1, 0),
            tuple("outboxRoot", 2, 0),
            tuple("_fingerprints", 3, 0),
            tuple("_inbox", 4, 0),
            tuple("admin", 36, 0),
            tuple("resets", 37, 0),
            tuple("pendingAdmin", 38, 0),
            tuple("permitted", 39, 0),
            tuple("replacements", 39, 20));
  }

  private static List<Tuple> layoutOf(ContractArtifact mailbox) {
    return mailbox
        .storageLayout()
        .valueStream()
        .map(variable ->
            tuple(
                variable.required("label").stringValue(),
                variable.required("slot").intValue(),
                variable.required("offset").intValue()))
        .toList();
  }

  private static MailboxMessage message(MailboxHeader header) {
    return new MailboxMessage(header, text("Hello"));
  }
}
