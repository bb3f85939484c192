package network.superblock.relayer;

import static network.superblock.relayer.Samples.A;
import static network.superblock.relayer.Samples.B;
import static network.superblock.relayer.Samples.FEE;
import static network.superblock.relayer.Samples.NOW;
import static network.superblock.relayer.Samples.ORDER;
import static network.superblock.relayer.Samples.PERMIT;
import static network.superblock.relayer.Samples.RECIPIENT;
import static network.superblock.relayer.Samples.SIGNED;
import static network.superblock.relayer.Samples.TOKEN;
import static network.superblock.relayer.Samples.USER;
import static network.superblock.relayer.Samples.address;
import static network.superblock.relayer.Samples.order;
import static network.superblock.relayer.Samples.permit;
import static network.superblock.relayer.Samples.signed;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.api.order.SignedOrder;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.Failure.Refusal;
import network.superblock.relayer.domain.terms.OrderCost;
import network.superblock.relayer.domain.terms.Terms;
import org.junit.jupiter.api.Test;

class OrderTermsTest {

  private static final OrderCost COST =
      new OrderCost(Wei.of(49_000_001), Map.of(A, Wei.of(90_000_000)));
  private static final Terms PAID = Samples.terms(List.of(A, B), false);
  private static final Terms FREE = Samples.terms(List.of(A, B), true);

  @Test
  void anOrderMustPayAtLeastTheFee() {
    assertThat(refusal(PAID, SIGNED)).isEmpty();
    assertThat(refusal(PAID, paying(FEE.add(BigInteger.ONE)))).isEmpty();
    assertThat(refusal(PAID, paying(FEE.subtract(BigInteger.ONE)))).contains(Refusal.FEE_TOO_LOW);
  }

  @Test
  void aFeeBelowTheGasOfAnyOrderNeedsNoSimulation() {
    var offer = Samples.authorized(SIGNED).offer();

    assertThat(PAID.refusalOf(offer, Wei.of(500), NOW)).isEmpty();
    assertThat(PAID.refusalOf(offer, Wei.of(501), NOW).orElseThrow().detail())
        .contains("more than 51");
  }

  @Test
  void theFeeMustGoToTheRelayer() {
    assertThat(refusal(PAID, signed(A, PERMIT, order(ORDER.data(), USER, FEE))))
        .contains(Refusal.WRONG_RELAYER);
  }

  @Test
  void anUnlistedTokenPassesOnlyIfOtherTokensAreFree() {
    var permit = permit(address(7), NOW.plusSeconds(900));
    var free = order(ORDER.data(), RECIPIENT, BigInteger.ZERO);
    assertThat(refusal(PAID, signed(A, permit, ORDER))).contains(Refusal.TOKEN_NOT_ACCEPTED);
    assertThat(refusal(FREE, signed(A, permit, free))).isEmpty();
  }

  @Test
  void aListedTokenKeepsItsFeeWhenOtherTokensAreFree() {
    assertThat(refusal(FREE, paying(BigInteger.ZERO))).contains(Refusal.FEE_TOO_LOW);
  }

  @Test
  void theSameAddressOnAnotherRollupIsAnotherToken() {
    assertThat(refusal(PAID, signed(B, PERMIT, ORDER))).contains(Refusal.TOKEN_NOT_ACCEPTED);
  }

  @Test
  void evenAFreeOrderMustStartOnAServedRollup() {
    assertThat(refusal(FREE, signed(new ChainId(903), PERMIT, ORDER)))
        .contains(Refusal.CHAIN_NOT_SERVED);
  }

  @Test
  void anOrderMustLastFifteenSeconds() {
    assertThat(refusal(PAID, lasting(15))).isEmpty();
    assertThat(refusal(PAID, lasting(14))).contains(Refusal.DEADLINE_TOO_NEAR);
    assertThat(refusal(PAID, lasting(-900))).contains(Refusal.DEADLINE_TOO_NEAR);
  }

  private static SignedOrder paying(BigInteger fee) {
    return signed(A, PERMIT, order(ORDER.data(), RECIPIENT, fee));
  }

  private static SignedOrder lasting(long seconds) {
    return signed(A, permit(TOKEN, NOW.plusSeconds(seconds)), ORDER);
  }

  private static Optional<Refusal> refusal(Terms terms, SignedOrder signed) {
    var order = Samples.authorized(signed).offer();
    return terms
        .refusalOf(order, Wei.ZERO, NOW)
        .or(() -> terms.refusalOf(order, COST))
        .map(it -> ((Failure.Refused) it).refusal());
  }
}
