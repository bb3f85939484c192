package network.superblock.gateway.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.gateway.settlement.FinalBlocks.FinalityChange;
import network.superblock.messages.Topic;
import network.superblock.messages.log.LogPosition;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.Term;
import network.superblock.protocol.leadership.Leader;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SuperblockStatus.Finalized;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import org.junit.jupiter.api.Test;

class FinalBlocksTest {

  private static final ChainId CHAIN = new ChainId(77777);
  private static final Leader LEADER = new Leader(new Term(1), "a");

  private final FinalBlocks blocks = new FinalBlocks();

  @Test
  void aSuperblockIsDecidedWhenBothTopicsTellOfIt() {
    assertThat(blocks.read(closed(1, 1))).isEmpty();
    assertThat(blocks.read(closed(2, 2))).isEmpty();
    assertThat(blocks.read(closed(3, 3))).isEmpty();
    // What comes before the final one is final with it.
    assertThat(blocks.read(isFinal(2, 2), 40)).contains(advanced(2, 40));

    assertThat(blocks.read(isFinal(4, 4), 50)).isEmpty();
    assertThat(blocks.read(closed(4, 4))).contains(advanced(4, 50));
    // A record whose news could not be told comes again.
    assertThat(blocks.read(isFinal(4, 4), 50)).contains(advanced(4, 50));
  }

  @Test
  void afterARollbackTheSameNumberIsAnotherSuperblock() {
    blocks.read(closed(1, 1));
    blocks.read(closed(2, 2));
    assertThat(blocks.read(isFinal(1, 1), 40)).contains(advanced(1, 40));
    assertThat(blocks.read(rolledBackTo(0)))
        .contains(new FinalityChange.RolledBack(new TreeMap<>(Map.of(CHAIN, new BlockNumber(10)))));

    assertThat(blocks.read(closed(1, 7))).isEmpty();
    assertThat(blocks.read(isFinal(1, 7), 44)).contains(advanced(1, 44));
  }

  /** Superblock n holds block 10 + n, and stands at offset n. */
  private static SlotEntry closed(long number, int hash) {
    var built =
        new Outcome.Built(
            new SuperblockNumber(number),
            hash(hash),
            hash(99),
            new TreeMap<>(Map.of(CHAIN, head(number, hash))),
            Collections.emptySortedMap());
    return entry(
        number, new SlotRecord.SlotClosed(new Slot(number), built, Collections.emptySortedSet()));
  }

  private static SlotEntry rolledBackTo(long number) {
    var opening =
        new SlotOpening(
            new Slot(9),
            SlotOpening.VERSION,
            Collections.emptySortedMap(),
            new L1BlockRef(1, hash(3)),
            InputOffsets.NONE,
            ledger(number, 50));
    return entry(9, new SlotRecord.RollBackAndStartSlot(opening, new SuperblockNumber(number + 1)));
  }

  private static SlotEntry entry(long offset, SlotRecord record) {
    return new SlotEntry(offset, Instant.EPOCH, LEADER, record, after(offset));
  }

  private static SlotLogPosition after(long offset) {
    return new SlotLogPosition(offset + 1, Optional.of(LEADER), 0);
  }

  private static Ledger ledger(long number, int hash) {
    var head = head(number, hash);
    var rollup =
        new RollupLedger(
            head.ref(),
            Membership.ACTIVE,
            head,
            Collections.emptySortedMap(),
            Collections.emptySortedMap(),
            0);
    var slot = new Slot(number);
    return new Ledger(
        new SuperblockNumber(number),
        hash(hash),
        slot,
        slot,
        slot,
        new TreeMap<>(Map.of(CHAIN, rollup)),
        Collections.emptySortedMap());
  }

  private static ChainHead head(long superblock, int hash) {
    return new ChainHead(
        new BlockNumber(10 + superblock), hash(hash), Instant.EPOCH, MailboxRoots.EMPTY);
  }

  private static Finalized isFinal(long number, int hash) {
    return new Finalized(
        new SuperblockNumber(number),
        hash(hash),
        new Slot(number),
        hash(1),
        new L1BlockRef(1, hash(2)));
  }

  private static FinalityChange advanced(long number, long offset) {
    return new FinalityChange.Advanced(
        new TreeMap<>(Map.of(CHAIN, new BlockNumber(10 + number))),
        new LogPosition(
            after(number),
            new InputOffsets(new TreeMap<>(Map.of(Topic.SUPERBLOCK.topicName() + "-0", offset)))));
  }

  private static Hash32 hash(int with) {
    var bytes = new byte[32];
    Arrays.fill(bytes, (byte) with);
    return Hash32.of(bytes);
  }
}
