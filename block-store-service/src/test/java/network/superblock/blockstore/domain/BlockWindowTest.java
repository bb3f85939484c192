package network.superblock.blockstore.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import network.superblock.blockstore.domain.ChainEffect.Discard;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.protocol.message.block.ChainHead;
import org.junit.jupiter.api.Test;

/** See docs/policy/budgets.md, "Limits for each rollup". */
class BlockWindowTest {

  private final ChainStory store = new ChainStory(CheckedBy.VERIFYING_CLIENT);
  private ChainHead head = ChainStory.ANCHOR;

  @Test
  void aFullWindowWaitsAndOneMoreBlockPushesTheOldestOut() {
    open();
    var window = send(BlockLimits.WINDOW, 1);
    assertThat(waiting()).isEqualTo(window);

    send(1, 1);
    store.then(new Discard(window.get(1)));
    assertThat(waiting()).hasSize(BlockLimits.WINDOW).startsWith(window.getFirst());
  }

  @Test
  void theBlockThatCrossesTheLimitOfBytesStillFits() {
    open();
    var window = send(5, 7 << 20);
    assertThat(waiting()).hasSize(5);

    send(1, 7 << 20);
    store.then(new Discard(window.get(1)));
  }

  @Test
  void proofsCannotFillTheMemory() {
    var evidence = new BlockEvidence(List.of(), List.of(Bytes.of(new byte[8 << 20])), List.of());
    for (var i = 0; i < 20; i++) {
      var block = next(1);
      store.sends(
          new L2Block(
              block.slot(),
              block.chain(),
              block.number(),
              block.hash(),
              block.parentHash(),
              List.of(),
              block.block(),
              List.of(),
              evidence));
    }
    assertThat(waiting()).hasSize(4);
  }

  @Test
  void aBlockThatWasSentAgainCostsNoWindowCapacity() {
    open();
    var window = send(BlockLimits.WINDOW, 1);
    var first = window.getFirst();
    store.sends(window.getLast()).thenNothing();
    store.when(new ChainInput.FoundValid(first.hash()));

    // The sequencer's probe (Q10) has crossed the verdict, which then frees capacity for a new
    // block.
    store.sends(first).thenNothing();
    send(1, 1);

    store.then(new Discard(first));
    assertThat(waiting()).containsAll(window.subList(1, window.size()));
  }

  @Test
  void aCandidateBlockCostsNoWindowCapacity() {
    open();
    send(1, 1);
    store.votes(ChainStory.instance(0), 1, new SyntheticBlock(head).seal());
    send(BlockLimits.WINDOW - 1, 1);
    assertThat(waiting()).hasSize(BlockLimits.WINDOW + 1);
  }

  @Test
  void aStoreThatDoesNotKnowTheRollupYetKeepsItsNewestBlocks() {
    send(100, 1);
    var accepted = head;
    var unjudged = send(BlockLimits.WINDOW, 1);

    store.reads(ChainStory.opening(ChainStory.SLOT, accepted));

    store.then(new ChainEffect.Execute(unjudged.getFirst()));
    assertThat(waiting()).isEqualTo(unjudged);
  }

  private void open() {
    store.reads(ChainStory.opening(ChainStory.SLOT, ChainStory.ANCHOR));
  }

  private List<L2Block> send(int count, int bytes) {
    var blocks = Stream.generate(() -> next(bytes)).limit(count).toList();
    blocks.forEach(store::sends);
    return blocks;
  }

  private L2Block next(int bytes) {
    var block = new SyntheticBlock(head).local(Bytes.of(new byte[bytes])).seal();
    head =
        new ChainHead(
            block.number(), block.hash(), head.timestamp().plusSeconds(1), head.mailbox());
    return block;
  }

  private List<L2Block> waiting() {
    return store.state.waiting().stream().map(ChainInput.Sent::block).toList();
  }
}
