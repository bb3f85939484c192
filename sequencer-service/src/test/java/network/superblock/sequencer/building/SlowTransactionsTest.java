package network.superblock.sequencer.building;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.superblock.clients.execution.PoolTransaction;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import org.junit.jupiter.api.Test;

class SlowTransactionsTest {

  private final SlowTransactions transactions = new SlowTransactions();
  private final List<PoolTransaction> mempool =
      new ArrayList<>(IntStream.range(0, 16).mapToObj(SlowTransactionsTest::transaction).toList());

  @Test
  void everyOtherTransactionGetsPastASlowOne() {
    var slow = mempool.get(5);

    IntStream.range(0, 16).forEach(_ -> makeBlock(slow));

    assertThat(mempool).containsExactly(slow);
  }

  @Test
  void aSlowTransactionCostsEverFewerBlocks() {
    var slow = mempool.getFirst();
    mempool.retainAll(List.of(slow));

    assertThat(IntStream.range(0, 1_000).filter(_ -> !makeBlock(slow)))
        .containsExactly(0, 5, 22, 87, 344);
  }

  @Test
  void aSmallTransactionIsNeverSkipped() {
    var transaction = mempool.getFirst();
    assertThat(transactions.start(_ -> false)).accepts(transaction);
    transactions.tooSlow();

    assertThat(transactions.start(_ -> false)).rejects(transaction);
    assertThat(transactions.start(_ -> true)).accepts(transaction);
  }

  /** Returns whether the block was built in time. */
  private boolean makeBlock(PoolTransaction slow) {
    var section = mempool.stream().filter(transactions.start(_ -> false)).toList();
    if (section.contains(slow)) {
      transactions.tooSlow();
      return false;
    }
    transactions.inTime();
    mempool.removeAll(section);
    return true;
  }

  private static PoolTransaction transaction(int number) {
    return new PoolTransaction(Bytes.of((byte) number), Address.fromHex("%040x".formatted(number)));
  }
}
