package network.superblock.relayer.domain.terms;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.terms.Budget.Verdict;
import org.junit.jupiter.api.Test;

class BudgetTest {

  private static final Instant NOW = Instant.EPOCH;

  private final Budget<Integer> budget = new Budget<>(Wei.of(100));

  @Test
  void aRiskNeverExpiresAndACostAfterThePeriod() {
    budget.risk(1, "a", Wei.of(20));
    budget.spend("b", Wei.of(7), NOW);

    assertRest(NOW.plus(Budget.PERIOD).minusSeconds(1), 73);
    assertRest(NOW.plus(Budget.PERIOD), 80);
    budget.release(1);
    assertRest(NOW.plus(Budget.PERIOD), 100);
  }

  @Test
  void transactionsOfWhichOnlyOneCanRunCountOnceWithTheHighestCost() {
    budget.risk(1, "a", Wei.of(60));
    budget.risk(1, "a", Wei.of(30));

    assertRest(NOW, 40);
    assertThat(budget.check(1, "a", Wei.of(100), NOW)).isEqualTo(Verdict.FITS);
  }

  @Test
  void aUserWhoHasTakenAsMuchAsIsLeftGetsNoMore() {
    budget.spend("a", Wei.of(50), NOW);

    assertThat(budget.check(1, "a", Wei.of(1), NOW)).isEqualTo(Verdict.SHARE_USED_UP);
    assertRest(NOW, 50);
  }

  private void assertRest(Instant now, long rest) {
    assertThat(budget.check(9, "new", Wei.of(rest), now)).isEqualTo(Verdict.FITS);
    assertThat(budget.check(9, "new", Wei.of(rest + 1), now)).isEqualTo(Verdict.USED_UP);
  }
}
