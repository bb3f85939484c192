package network.superblock.contracts;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.queue.RequestLimits;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Holds the predicted gas of {@code begin} and {@code end} to what a real node charges. */
class CoordinatorCostIT {

  private static final Hash32 ONES = Hash32.fromHex("ff".repeat(32));
  private static final Address APP = Address.fromHex("ff".repeat(20));
  private static final int MOST = InboxLimits.MAX_MESSAGES;
  private static final int MOST_PARTNERS = RequestLimits.MAX_CHAINS - 1;
  private static final int LARGEST = InboxLimits.MAX_BYTES;

  @AutoClose private static final TestChain CHAIN = TestChain.start(77777);

  private final Address coordinator = CHAIN.newAccount();
  private final Address mailbox = CHAIN.deployMailbox(coordinator);

  @Test
  void onlyThePairsFirstXtCostsMore() {
    var most = partners(MOST_PARTNERS);
    var largest = inbox(MOST, 1, LARGEST / MOST - 1);

    var first = begin(most, largest);

    assertThat(first).isLessThan(7_000_000);
    assertThat(first - begin(most, largest))
        .isEqualTo(CoordinatorCost.NEW_PARTNER_GAS * MOST_PARTNERS);
  }

  @Test
  void beginCostsTheSameWhateverEarlierXtsDelivered() {
    begin(List.of());
    for (var own : List.of(inbox(0, 0, 0), inbox(1, 4, 96), inbox(1, 4, 2048))) {
      var first = begin(own);
      for (var earlier : List.of(own, inbox(1, 4, 2048), inbox(1, 4, 16_384), zeros(900))) {
        begin(earlier);
        assertThat(begin(own)).isEqualTo(first);
      }
    }
  }

  @Test
  void thePredictionIsNeverTooLowAndCloseForEveryShapeWithinTheLimits() {
    var shapes =
        List.of(
            inbox(0, 0, 0),
            inbox(1, 0, 0),
            inbox(1, 4, 5),
            inbox(1, 8, 96),
            inbox(1, 1, 966),
            inbox(1, 1, 967),
            inbox(29, 1, 0),
            inbox(MOST, 1, 1),
            inbox(1, LARGEST, 0),
            inbox(1, 0, LARGEST),
            inbox(MOST, LARGEST / MOST, 0),
            inbox(MOST, 1, LARGEST / MOST - 1));
    begin(partners(MOST_PARTNERS), List.of());
    assertSoftly(softly -> {
      for (var count : List.of(1, MOST_PARTNERS)) {
        for (var inbox : shapes) {
          var partners = partners(count);
          var predicted = CoordinatorCost.beginGas(count, inbox);
          var input = MailboxContract.begin(CHAIN.nextBlock(), new XtId(ONES), partners, inbox);
          softly.assertThat(InboxLimits.allow(inbox)).isTrue();
          // Long labels cost EIP-7623's floor, which hides what further partners cost.
          var close =
              inbox.isEmpty() ? predicted * 9 / 10 : CoordinatorCost.beginGas(1, inbox) * 7 / 10;
          softly.assertThat(begin(partners, inbox)).isBetween(close, predicted);
          softly
              .assertThat(2 * predicted + CoordinatorCost.NEW_PARTNER_GAS * count)
              .isLessThan(1 << 24);
          softly.assertThat(input.size()).isLessThan(TransactionDecoder.MAX_SIZE / 2);
        }
      }
    });
  }

  @Test
  void endCostsWhatIsPredicted() {
    var begin = MailboxContract.begin(CHAIN.nextBlock(), new XtId(ONES), partners(1), List.of());
    var block = CHAIN.block(List.of(sending(begin), sending(MailboxContract.end())));

    assertThat(block.getLast().gasUsed())
        .isBetween(CoordinatorCost.END_GAS - 1_000, CoordinatorCost.END_GAS);
  }

  private TestChain.Sending sending(Bytes input) {
    return new TestChain.Sending(coordinator, mailbox, input);
  }

  /** Their ids are as long as they can be. */
  private static Set<ChainId> partners(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> new ChainId(Long.MAX_VALUE - i))
        .collect(toSet());
  }

  private long begin(List<MailboxMessage> inbox) {
    return begin(partners(1), inbox);
  }

  private long begin(Set<ChainId> partners, List<MailboxMessage> inbox) {
    var input = MailboxContract.begin(CHAIN.nextBlock(), new XtId(ONES), partners, inbox);
    return CHAIN.gasUsedBy(coordinator, mailbox, input);
  }

  /** Every byte is as dear as it can be. */
  private static List<MailboxMessage> inbox(int count, int label, int data) {
    return IntStream.range(0, count)
        .mapToObj(_ -> new MailboxMessage(header(ones(label)), ones(data)))
        .toList();
  }

  private static List<MailboxMessage> zeros(int data) {
    return List.of(new MailboxMessage(header(Bytes.EMPTY), Bytes.of(new byte[data])));
  }

  private static MailboxHeader header(Bytes label) {
    return new MailboxHeader(new ChainId(Long.MAX_VALUE), CHAIN.id(), APP, APP, ONES, label);
  }

  private static Bytes ones(int size) {
    return Bytes.fromHex("ff".repeat(size));
  }
}
