package network.superblock.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.blockstore.domain.validation.BlockValidation;
import network.superblock.blockstore.domain.validation.BlockValidity;
import network.superblock.blockstore.domain.validation.ExpectedBlock;
import network.superblock.blockstore.domain.validation.MailboxCodeCheck;
import network.superblock.contracts.MailboxContract;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.vote.Decision;
import org.junit.jupiter.api.Test;

/** The block store's own check validates what a scripted sequencer sends. */
class ScriptedSequencerTest {

  private static final ChainId CHAIN = new ChainId(1);
  private static final ChainId PEER = new ChainId(2);
  private static final Address MAILBOX = Address.fromHex("0x" + "4d".repeat(20));
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final SlotSchedule SCHEDULE =
      new SlotSchedule(START, Duration.ofSeconds(12), Duration.ofSeconds(8), Duration.ofSeconds(3));
  private static final ChainHead ANCHOR =
      new ChainHead(new BlockNumber(0), Hash32.ZERO, START, MailboxRoots.EMPTY);
  private static final InstanceId INSTANCE = new InstanceId(new Slot(1), new SequenceNumber(0));
  private static final Bundle BUNDLE = Bundle.of(new XtRequest(List.of(leg(CHAIN), leg(PEER))));

  private final List<L2Block> blocks = new ArrayList<>();
  private final ScriptedSequencer sequencer =
      new ScriptedSequencer(
          CHAIN,
          ANCHOR.ref(),
          START,
          new ScriptedBlocks(MAILBOX, SCHEDULE),
          (_, message) -> {
            if (message instanceof L2Block block) {
              blocks.add(block);
            }
          });

  @Test
  void blocksWaitForTheDecisionAndOnlyTheFirstHoldsTheCommittedXt() {
    sequencer.vote(new SlotRecord.StartSc(INSTANCE, BUNDLE));
    sequencer.sendDueBlocks(START.plusSeconds(2));
    assertThat(blocks).isEmpty();

    decide(new Decision.Commit(new TreeMap<>()), START.plusSeconds(2));

    assertThat(blocks).hasSize(2);
    var first = requireValid(blocks.getFirst(), ANCHOR, Map.of(INSTANCE, BUNDLE));
    var second = requireValid(blocks.getLast(), first, Map.of());
    assertThat(second.timestamp()).isEqualTo(START.plusSeconds(2));
  }

  @Test
  void anAbortedXtIsInNoBlock() {
    sequencer.vote(new SlotRecord.StartSc(INSTANCE, BUNDLE));

    decide(Decision.abort(new Decision.AbortReason.CutOff()), START.plusSeconds(1));

    assertThat(blocks).hasSize(1);
    requireValid(blocks.getFirst(), ANCHOR, Map.of());
  }

  private void decide(Decision decision, Instant now) {
    sequencer.decided(new SlotRecord.Decided(INSTANCE, BUNDLE.ids(), decision), now);
  }

  private static ChainHead requireValid(
      L2Block block, ChainHead parent, Map<InstanceId, Bundle> xts) {
    var expected = new ExpectedBlock(CHAIN, parent, new TreeMap<>(xts), START.plusSeconds(30));
    var code = MailboxContract.codeHash(Accounts.owner().address());
    var evidence = new BlockValidation(MAILBOX, SCHEDULE);
    var validity = new MailboxCodeCheck(evidence, MAILBOX, code).check(expected, block);
    assertThat(validity).isInstanceOf(BlockValidity.Valid.class);
    return ((BlockValidity.Valid) validity).head();
  }

  private static TransactionRequest leg(ChainId chain) {
    return new TransactionRequest(chain, List.of(Bytes.fromHex("02aa0" + chain)));
  }
}
