package network.superblock.protocol.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.vote.VoteRefusal;
import org.junit.jupiter.api.Test;

class TipsTest {

  private static final SigningKey KEY = SigningKey.fromHex("11".repeat(32));
  private static final Wei BASE_FEE = Wei.of(100);
  private static final long GAS_USED = 21_000;
  private static final Wei OWED = CoordinatorCost.of(1, List.of(), BASE_FEE, L1Fees.NONE);

  @Test
  void aLegWithoutMessagesPaysForBeginAndEndToo() {
    assertThat(check(signed(Transaction.Type.DYNAMIC_FEE, 1_000, 0)))
        .hasValueSatisfying(refusal -> {
          assertThat(refusal.missingTip()).isEqualTo(OWED).isGreaterThan(BASE_FEE.times(42_000));
          assertThat(refusal.isTransient()).isFalse();
        });
  }

  @Test
  void theSufficientTipIsTheLowestThatPasses() {
    var tip =
        CoordinatorCost.sufficientTip(1, List.of(), GAS_USED, BASE_FEE, L1Fees.NONE)
            .amount()
            .longValue();

    assertThat(check(signed(Transaction.Type.DYNAMIC_FEE, 100 + tip, tip))).isEmpty();
    assertThat(check(signed(Transaction.Type.DYNAMIC_FEE, 100 + tip, tip - 1))).isPresent();
  }

  /** The gas limit is a million here, and the tip cap is more than the fee cap allows. */
  @Test
  void countsOnlyTheTipsThatAreReallyPaid() {
    var missing = new Wei(OWED.amount().subtract(BigInteger.valueOf(3 * 10 * GAS_USED)));

    assertThat(
            check(
                signed(Transaction.Type.DYNAMIC_FEE, 110, 110),
                signed(Transaction.Type.ACCESS_LIST, 110, 110),
                signed(Transaction.Type.LEGACY, 110, 110)))
        .map(VoteRefusal::missingTip)
        .contains(missing);
  }

  private static Optional<VoteRefusal> check(Bytes... leg) {
    var transactions = List.of(leg);
    var gasUsed = transactions.stream().map(_ -> GAS_USED).toList();
    return CoordinatorCost.checkTips(1, List.of(), transactions, gasUsed, BASE_FEE, L1Fees.NONE);
  }

  private static Bytes signed(Transaction.Type type, long feeCap, long tipCap) {
    var body =
        new Transaction(
            type,
            0,
            1_000_000,
            Wei.of(feeCap),
            Wei.of(tipCap),
            Optional.of(KEY.address()),
            Wei.ZERO,
            Bytes.EMPTY,
            List.of());
    return SignedTransaction.sign(body, KEY, new ChainId(1)).raw();
  }
}
