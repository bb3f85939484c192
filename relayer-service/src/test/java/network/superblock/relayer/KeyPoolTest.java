package network.superblock.relayer;

import static network.superblock.relayer.Samples.address;
import static network.superblock.relayer.Samples.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.keys.KeyPool;
import network.superblock.relayer.domain.keys.KeyPool.Borrower;
import network.superblock.relayer.keys.SigningKeys;
import org.junit.jupiter.api.Test;

class KeyPoolTest {

  private static final Address FIRST = SigningKey.fromHex(key(1)).address();
  private static final Address SECOND = SigningKey.fromHex(key(2)).address();
  private static final Address THIRD = SigningKey.fromHex(key(3)).address();

  private static final ChainId C = new ChainId(903);
  private static final Map<ChainId, Wei> AB = Map.of(Samples.A, Wei.of(1), Samples.B, Wei.of(1));
  private static final Map<ChainId, Wei> AC = Map.of(Samples.A, Wei.of(1), C, Wei.of(1));
  private static final Map<ChainId, Wei> BC = Map.of(Samples.B, Wei.of(1), C, Wei.of(1));

  /** Has eight keys for xTs, and one for refunds. */
  private final KeyPool ofEight =
      poolOn(
          List.of(Samples.A, Samples.B, C),
          IntStream.rangeClosed(1, 9).mapToObj(Samples::key).toList());

  private final KeyPool pool = poolOf(key(1), key(2), key(3));

  @Test
  void eachKeyIsLentOnce() {
    assertThat(takeAll()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void aSmallPoolSharesItsLastKeyBetweenXtsAndRefunds() {
    assertThat(pool.takeForRefunds(Samples.A)).isTrue();
    assertThat(pool.takeForRefunds(Samples.B)).isTrue();
    pool.endRefunds(Samples.A);
    assertThat(takeAll()).containsExactly(FIRST, SECOND);

    pool.endRefunds(Samples.B);
    assertThat(takeAll()).containsExactly(THIRD);
    assertThat(pool.takeForRefunds(Samples.A)).isFalse();
  }

  @Test
  void xtsThatHoldEveryOtherKeyOfALargerPoolDoNotHoldUpRefunds() {
    var ofFour = poolOf(key(1), key(2), key(3), key(4));

    assertThat(Stream.of("a", "b", "c", "d").flatMap(it -> ofFour.take(orders(it), AB).stream()))
        .hasSize(3);
    assertThat(ofFour.takeForRefunds(Samples.A)).isTrue();
  }

  @Test
  void oneCallerLeavesKeysForOthers() {
    pool.keep(FIRST, orders("hog"), AB.keySet());

    assertThat(pool.take(orders("hog"), AB)).isPresent();
    assertThat(pool.take(orders("hog"), AB)).isEmpty();
    assertThat(takeAll()).containsExactly(THIRD);
  }

  @Test
  void theUsersOfASickRollupLeaveKeysForOtherRollups() {
    assertThat(carried(i -> "user " + i, AC)).isEqualTo(4);
    assertThat(carried(i -> "other " + i, BC)).isEqualTo(2);
    assertThat(carried(i -> "new " + i, AB)).isEqualTo(1);
  }

  @Test
  void aCallersStuckOrdersHoldUpNeitherItsOtherRollupsNorOtherCallers() {
    assertThat(carried(_ -> "app", AC)).isEqualTo(4);
    assertThat(carried(_ -> "app", AB)).isEqualTo(2);
    assertThat(carried(_ -> "app", BC)).isZero();
    assertThat(carried(_ -> "other", AC)).isEqualTo(1);
  }

  @Test
  void sponsoredTxsOfManyCallersLeaveKeysForOrders() {
    assertThat(
            Stream.of("a", "b", "c").flatMap(it -> pool.take(new Borrower(it, true), AB).stream()))
        .hasSize(2);
    assertThat(takeAll()).containsExactly(THIRD);
  }

  @Test
  void aKeyThatComesBackUnusedIsTheFirstChoiceAgain() {
    pool.giveBack(pool.take(orders("any"), AB).orElseThrow());

    assertThat(takeAll()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void oneCallerGetsHalfOfTheSponsorsKeys() {
    var hog = new Borrower("hog", true);

    assertThat(IntStream.range(0, 8).filter(_ -> ofEight.take(hog, AB).isPresent())).hasSize(2);
    assertThat(ofEight.take(new Borrower("other", true), AB)).isPresent();
  }

  @Test
  void aKeyWhoseXtHasEndedGoesLastButTheListKeepsItsOrder() {
    pool.keep(FIRST, orders("any"), AB.keySet());
    pool.useLast(FIRST);

    assertThat(takeAll()).containsExactly(SECOND, THIRD, FIRST);
    assertThat(pool.balances().keys()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void theXtOfARemovedKeyChangesNothing() {
    pool.keep(address(7), orders("any"), AB.keySet());
    pool.useLast(address(7));

    assertThat(takeAll()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void aRepeatedKeyCountsOnceAndAFinalNewlineDoesNoHarm() {
    assertThat(poolOf(key(1), key(2), key(1) + "\n").balances().keys())
        .containsExactly(FIRST, SECOND);
  }

  @Test
  void aMistypedKeyIsRefusedAndNotShown() {
    assertThatThrownBy(() -> poolOf("0x" + "5e".repeat(31)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("5e5e");
  }

  private List<Address> takeAll() {
    return Stream.of("a", "b", "c", "d")
        .flatMap(caller -> pool.take(orders(caller), AB).stream())
        .toList();
  }

  private static Borrower orders(String caller) {
    return new Borrower(caller, false);
  }

  private static KeyPool poolOf(String... keys) {
    return poolOn(List.of(Samples.A, Samples.B), List.of(keys));
  }

  private static KeyPool poolOn(List<ChainId> chains, List<String> keys) {
    var settings = Samples.settings(URI.create("http://console"), Map.of(), keys);
    var signingKeys = new SigningKeys(settings, (_, _) -> List.of(), new SimpleMeterRegistry());
    return new KeyPool(Samples.terms(chains, false), signingKeys.balances());
  }

  /** Counts how many of eight orders get a key. Only their simulations show their rollups. */
  private int carried(IntFunction<String> callers, Map<ChainId, Wei> needs) {
    var count = 0;
    for (var i = 0; i < 8; i++) {
      var key = ofEight.take(orders(callers.apply(i)), Map.of());
      if (key.isPresent() && ofEight.confirm(key.get(), needs)) {
        count++;
      } else {
        key.ifPresent(ofEight::giveBack);
      }
    }
    return count;
  }
}
