package network.superblock.blockstore.domain;

import static network.superblock.blockstore.domain.ChainStory.instance;
import static network.superblock.protocol.block.SyntheticBlock.PEER;
import static network.superblock.protocol.block.SyntheticBlock.transaction;
import static network.superblock.protocol.block.SyntheticBlock.xt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import network.superblock.blockstore.domain.ChainEffect.PublishVerdict;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.block.Receipt;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.block.Receipts;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.protocol.message.block.LegResult.TransactionResult;
import org.junit.jupiter.api.Test;

/** Checks the results that the validator puts into its verdicts. */
class LegResultsTest {
  private static final XtRequest X = xt(PEER, "x");
  private static final XtRequest Y = xt(PEER, "y1", "y2");

  private final ChainStory story = ChainStory.opened();

  @Test
  void aCandidateGivesTheGasAndLogsOfItsOwnBundleBehindDepositsAndOwedXts() {
    story.starts(instance(0), X).votes(instance(0), 1, withDeposit().holding(X).ended().seal());
    story.commits(instance(0), X).starts(instance(1), Y);
    var candidate = withDeposit().holding(X).holding(Y).ended();
    candidate.receipts.set(3, receipt(100_000, List.of(Receipts.begun(Y))));
    candidate.receipts.set(4, receipt(130_000, List.of(log(1), log(2))));
    candidate.receipts.set(5, receipt(175_000, List.of()));

    story.votes(instance(1), 1, candidate.seal());

    var first = new TransactionResult(hash("y1"), 30_000, List.of(log(1), log(2)), false);
    var second = new TransactionResult(hash("y2"), 45_000, List.of(), false);
    assertThat(results())
        .containsExactly(new LegResult(instance(1), Y.id(), List.of(first, second)));
  }

  @Test
  void aBlockGivesResultsOnlyForTheBundlesThatRanOtherwiseThanInTheirCandidate() {
    story.starts(instance(0), X).votes(instance(0), 1, story.next().holding(X).ended().seal());
    story.commits(instance(0), X).starts(instance(1), Y);
    story.votes(instance(1), 1, story.next().holding(X).holding(Y).ended().seal());
    var block = story.next().holding(X).holding(Y).ended().local("pool");
    block.receipts.set(4, receipt(50_000, List.of(log(3))));

    story.commits(instance(1), Y).sends(block.seal());

    assertThat(results()).extracting(LegResult::xt).containsExactly(Y.id());
    assertThat(results().getFirst().transactions().getLast())
        .isEqualTo(new TransactionResult(hash("y2"), 29_000, List.of(log(3)), false));
  }

  @Test
  void aLegKeepsTheLogsThatFitItsShareAndNoLieAboutGasStopsTheVerdict() {
    var candidate = story.next().holding(Y).ended();
    var whole = log((16 << 10) - 64 - 32);
    candidate.receipts.set(1, receipt(0, List.of(whole)));
    candidate.receipts.set(2, receipt(Long.MAX_VALUE, List.of(log(0))));

    story.starts(instance(0), Y).votes(instance(0), 1, candidate.seal());

    assertThat(results().getFirst().transactions())
        .extracting(TransactionResult::gasUsed, TransactionResult::logs, TransactionResult::logsCut)
        .containsExactly(tuple(0L, List.of(whole), false), tuple(Long.MAX_VALUE, List.of(), true));
  }

  @Test
  void theLegsOfALargeBundleShareOneMebibyte() {
    var xts = IntStream.range(0, 128).mapToObj(i -> xt(PEER, "leg " + i)).toList();
    var candidate = story.next();
    for (var xt : xts) {
      candidate.holding(xt).receipts.removeLast();
      candidate.receipts.add(receipt(21_000, Collections.nCopies(10, log(1024 - 64 - 32))));
    }

    story.reads(new StartSc(instance(0), Bundle.of(xts)));
    story.votes(instance(0), 1, candidate.ended().seal());

    assertThat(results())
        .flatExtracting(LegResult::transactions)
        .hasSize(128)
        .allMatch(each -> each.logs().size() == 8 && each.logsCut());
  }

  private SyntheticBlock withDeposit() {
    return story.next().add(Bytes.fromHex("7e01"), Receipts.failure());
  }

  private List<LegResult> results() {
    return switch (((PublishVerdict) story.effects.getFirst()).verdict()) {
      case BlockVerdict.CandidateAccepted candidate -> candidate.results();
      case BlockVerdict.Accepted block -> block.results();
      case BlockVerdict other -> throw new AssertionError(other);
    };
  }

  private static Hash32 hash(String name) {
    return Keccak256.hash(transaction(name));
  }

  private static ContractLog log(int bytes) {
    return new ContractLog(Address.ZERO, List.of(Hash32.ZERO), Bytes.of(new byte[bytes]));
  }

  private static Bytes receipt(long gasSoFar, List<ContractLog> logs) {
    return new Receipt(2, true, gasSoFar, Bytes.of(new byte[256]), logs, List.of()).encoded();
  }
}
