package network.superblock.superblock.check;

import static network.superblock.superblock.check.SlotScript.A;
import static network.superblock.superblock.check.SlotScript.B;
import static network.superblock.superblock.check.SlotScript.hash;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.ChainHead;
import network.superblock.protocol.message.SlotRecord.Outcome.Built;
import network.superblock.superblock.check.SlotScript.WrittenSlot;
import org.junit.jupiter.api.Test;

/** What a slot's end is worth: each way to lie about a superblock is named. */
class PrePublishCheckTest {

  private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");

  private final SlotScript script = new SlotScript();
  private final WrittenSlot slot = script.build();
  private final Built built = slot.built();

  @Test
  void believesATrueSuperblock() {
    assertThat(check(slot))
        .isInstanceOfSatisfying(
            SlotCheckResult.Sound.class,
            sound -> {
              assertThat(sound.superblock().hash()).isEqualTo(built.hash());
              assertThat(sound.superblock().includedXts()).hasSize(1);
              assertThat(sound.superblock().blocks()).containsOnlyKeys(A, B);
              assertThat(sound.settled()).isEqualTo(script.settled());
            });
  }

  @Test
  void believesTheOneAfterIt() {
    assertThat(check(script.build())).isInstanceOf(SlotCheckResult.Sound.class);
  }

  @Test
  void believesASlotWithoutASuperblock() {
    var passed = script.pass();
    assertThat(check(passed)).isEqualTo(new SlotCheckResult.Unbuilt(passed.closed(), AT));
  }

  @Test
  void refusesAnotherNumber() {
    refuses(made(new SuperblockNumber(2), built.parentHash()), "number 2 after 0");
  }

  @Test
  void refusesAnotherParent() {
    refuses(made(built.number(), hash("other")), "its parent is not");
  }

  @Test
  void refusesBlocksOrXtsThatItsHashDoesNotName() {
    var heads = new TreeMap<>(built.heads());
    heads.remove(B);
    refuses(with(heads), "its hash is");
    refuses(
        new Built(built.number(), built.hash(), built.parentHash(), built.heads(), new TreeMap<>()),
        "its hash is");
  }

  @Test
  void refusesAnInconsistentCut() {
    var heads = new TreeMap<>(built.heads());
    heads.computeIfPresent(A, (_, head) -> withoutMessages(head));
    refuses(with(heads), "the mailboxes of chains");
  }

  /** The next xT touches both mailboxes, but only one rollup moves. */
  @Test
  void refusesACutThroughAnXtThatLeavesTheOtherRollupBehind() {
    var second = script.build();
    var heads = new TreeMap<>(second.built().heads());
    heads.remove(B);
    var alone = made(second, second.built().number(), second.built().parentHash(), heads);
    refuses(second, alone, "the mailboxes of chains 77777 and 88888 do not agree");
  }

  private static SlotCheckResult check(WrittenSlot slot) {
    return PrePublishCheck.of(slot.before(), slot.rollBacks(), slot.closed(), AT);
  }

  private void refuses(Built forged, String reason) {
    refuses(slot, forged, reason);
  }

  private static void refuses(WrittenSlot slot, Built forged, String reason) {
    assertThat(check(slot.closedWith(forged)))
        .isInstanceOfSatisfying(
            SlotCheckResult.Unsound.class,
            unsound -> assertThat(unsound.reason()).contains(reason));
  }

  private Built with(SortedMap<ChainId, ChainHead> heads) {
    return new Built(built.number(), built.hash(), built.parentHash(), heads, built.xts());
  }

  private Built made(SuperblockNumber number, Hash32 parent) {
    return made(slot, number, parent, built.heads());
  }

  /** With the hash that belongs to it. */
  private static Built made(
      WrittenSlot slot,
      SuperblockNumber number,
      Hash32 parent,
      SortedMap<ChainId, ChainHead> heads) {
    var xts = slot.built().xts();
    var unnamed = new Built(number, hash("none"), parent, heads, xts);
    var hash = PrePublishCheck.superblock(slot.closed().slot(), unnamed).hash();
    return new Built(number, hash, parent, heads, xts);
  }

  private static ChainHead withoutMessages(ChainHead head) {
    return new ChainHead(head.number(), head.hash(), head.timestamp(), MailboxRoots.EMPTY);
  }
}
