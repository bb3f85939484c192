package network.superblock.protocol.superblock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.Outcome.Built;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.CommittedBundle;
import org.junit.jupiter.api.Test;

/** The check names each way in which a slot's end can lie about its superblock. */
class PrePublishCheckTest {

  private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");
  private static final ChainId A = new ChainId(77777);
  private static final ChainId B = new ChainId(88888);
  private static final SettledState GENESIS =
      new SettledState(new SuperblockNumber(0), AbiWord.of(0x9e), new Slot(0), new TreeMap<>());

  private final Built first = superblock(1, GENESIS.hash(), heads(1));
  private final SettledState afterFirst =
      new SettledState(first.number(), first.hash(), new Slot(1), first.heads());

  @Test
  void believesATrueSuperblock() {
    assertThat(check(GENESIS, first))
        .isInstanceOfSatisfying(
            SlotCheckResult.Sound.class,
            sound -> {
              assertThat(sound.superblock().hash()).isEqualTo(first.hash());
              assertThat(sound.superblock().includedXts()).hasSize(1);
              assertThat(sound.superblock().blocks()).containsOnlyKeys(A, B);
              assertThat(sound.settled()).isEqualTo(afterFirst);
            });
  }

  @Test
  void believesTheOneAfterIt() {
    assertThat(check(afterFirst, superblock(2, first.hash(), heads(2))))
        .isInstanceOf(SlotCheckResult.Sound.class);
  }

  @Test
  void believesASlotWithoutASuperblock() {
    var closed = new SlotClosed(new Slot(1), new Outcome.NothingToSettle(), new TreeSet<>());

    assertThat(PrePublishCheck.of(GENESIS, 0, closed, AT))
        .isEqualTo(new SlotCheckResult.Unbuilt(closed, AT));
  }

  @Test
  void refusesAnotherNumber() {
    assertRefused(GENESIS, superblock(2, GENESIS.hash(), heads(1)), "number 2 after 0");
  }

  @Test
  void refusesAnotherParent() {
    assertRefused(GENESIS, superblock(1, AbiWord.of(0xbad), heads(1)), "its parent is not");
  }

  @Test
  void refusesBlocksOrXtsThatItsHashDoesNotName() {
    var heads = heads(1);
    heads.remove(B);

    assertRefused(
        GENESIS,
        new Built(first.number(), first.hash(), first.parentHash(), heads, first.xts()),
        "its hash is");
    assertRefused(
        GENESIS,
        new Built(first.number(), first.hash(), first.parentHash(), first.heads(), new TreeMap<>()),
        "its hash is");
  }

  @Test
  void refusesAnInconsistentCut() {
    var heads = heads(1);
    heads.put(A, head(A, 1, MailboxRoots.EMPTY));

    assertRefused(GENESIS, superblock(1, GENESIS.hash(), heads), "the mailboxes of chains");
  }

  /** The next xT touches both mailboxes, but only one rollup moves. */
  @Test
  void refusesACutThroughAnXtThatLeavesTheOtherRollupBehind() {
    var heads = heads(2);
    heads.remove(B);

    assertRefused(
        afterFirst,
        superblock(2, first.hash(), heads),
        "the mailboxes of chains 77777 and 88888 do not agree");
  }

  private static void assertRefused(SettledState before, Built forged, String reason) {
    assertThat(check(before, forged))
        .isInstanceOfSatisfying(
            SlotCheckResult.Unsound.class,
            unsound -> assertThat(unsound.reason()).contains(reason));
  }

  private static SlotCheckResult check(SettledState before, Built built) {
    var closed = new SlotClosed(new Slot(built.number().value()), built, new TreeSet<>());
    return PrePublishCheck.of(before, 0, closed, AT);
  }

  /** Builds a superblock with one xT and the right hash, in the slot of the same number. */
  private static Built superblock(long number, Hash32 parent, SortedMap<ChainId, ChainHead> heads) {
    var slot = new Slot(number);
    var bundle =
        new CommittedBundle(List.of(new XtId(AbiWord.of(number))), new TreeSet<>(List.of(A, B)));
    var xts = new TreeMap<>(Map.of(new InstanceId(slot, new SequenceNumber(1)), bundle));
    var unhashed = new Built(new SuperblockNumber(number), Hash32.ZERO, parent, heads, xts);
    var hash = PrePublishCheck.superblock(slot, unhashed).hash();
    return new Built(unhashed.number(), hash, parent, heads, xts);
  }

  /** Returns both rollups' heads, with new messages in both directions at each height. */
  private static SortedMap<ChainId, ChainHead> heads(long height) {
    var toA = AbiWord.of(0xa00 + height);
    var toB = AbiWord.of(0xb00 + height);
    return new TreeMap<>(
        Map.of(
            A, head(A, height, towards(B, new PairRoots(toA, toB))),
            B, head(B, height, towards(A, new PairRoots(toB, toA)))));
  }

  private static ChainHead head(ChainId chain, long height, MailboxRoots mailbox) {
    return new ChainHead(new BlockNumber(height), AbiWord.of(chain.value() + height), AT, mailbox);
  }

  private static MailboxRoots towards(ChainId peer, PairRoots roots) {
    return new MailboxRoots(new TreeMap<>(Map.of(peer, roots)));
  }
}
