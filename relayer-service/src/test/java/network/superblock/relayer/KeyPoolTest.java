package network.superblock.relayer;

import static network.superblock.relayer.Samples.address;
import static network.superblock.relayer.Samples.key;
import static network.superblock.relayer.Samples.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.relayer.KeyPool.Borrower;
import network.superblock.relayer.domain.Relay;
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
      poolWith(
          settings(
              List.of(Samples.A, Samples.B, C),
              false,
              IntStream.rangeClosed(1, 9).mapToObj(Samples::key).toArray(String[]::new)));

  private final KeyPool pool = poolOf(key(1), key(2), key(3));

  @Test
  void eachKeyIsLentOnce() {
    assertThat(takeAll()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void aSmallPoolSharesItsLastKeyBetweenXtsAndRefunds() {
    assertThat(pool.takeForRefunds(Samples.A).map(SigningKey::address)).contains(THIRD);
    assertThat(pool.takeForRefunds(Samples.B)).isPresent();
    pool.endRefunds(Samples.A);
    assertThat(takeAll()).containsExactly(FIRST, SECOND);

    pool.endRefunds(Samples.B);
    assertThat(takeAll()).containsExactly(THIRD);
    assertThat(pool.takeForRefunds(Samples.A)).isEmpty();
  }

  @Test
  void xtsThatHoldEveryOtherKeyOfALargerPoolDoNotHoldUpRefunds() {
    var ofFour = poolOf(key(1), key(2), key(3), key(4));

    assertThat(
            Stream.of("a", "b", "c", "d")
                .flatMap(it -> ofFour.take(new Borrower(Relay.Kind.ORDER, it), AB).stream()))
        .hasSize(3);
    assertThat(ofFour.takeForRefunds(Samples.A)).isPresent();
  }

  @Test
  void oneCallerLeavesKeysForOthers() {
    pool.keep(carriedBy(FIRST, "hog", AB));

    assertThat(pool.take(new Borrower(Relay.Kind.ORDER, "hog"), AB)).isPresent();
    assertThat(pool.take(new Borrower(Relay.Kind.ORDER, "hog"), AB)).isEmpty();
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
            Stream.of("a", "b", "c")
                .flatMap(it -> pool.take(new Borrower(Relay.Kind.SPONSORED, it), AB).stream()))
        .hasSize(2);
    assertThat(takeAll()).containsExactly(THIRD);
  }

  @Test
  void aKeyThatComesBackUnusedIsTheFirstChoiceAgain() {
    pool.giveBack(pool.take(new Borrower(Relay.Kind.ORDER, "any"), AB).orElseThrow());

    assertThat(takeAll()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void oneCallerGetsHalfOfTheSponsorsKeys() {
    var hog = new Borrower(Relay.Kind.SPONSORED, "hog");

    assertThat(IntStream.range(0, 8).filter(_ -> ofEight.take(hog, AB).isPresent())).hasSize(2);
    assertThat(ofEight.take(new Borrower(Relay.Kind.SPONSORED, "other"), AB)).isPresent();
  }

  @Test
  void aKeyWhoseXtHasEndedGoesLastButTheListKeepsItsOrder() {
    pool.keep(carriedBy(FIRST, "any", AB));
    pool.useLast(FIRST);

    assertThat(takeAll()).containsExactly(SECOND, THIRD, FIRST);
    assertThat(pool.addresses()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void theXtOfARemovedKeyChangesNothing() {
    pool.keep(carriedBy(address(7), "any", AB));
    pool.useLast(address(7));

    assertThat(takeAll()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void aRepeatedKeyCountsOnceAndAFinalNewlineDoesNoHarm() {
    assertThat(poolOf(key(1), key(2), key(1) + "\n").addresses()).containsExactly(FIRST, SECOND);
  }

  @Test
  void aMistypedKeyIsRefusedAndNotShown() {
    assertThatThrownBy(() -> poolOf("0x" + "5e".repeat(31)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("5e5e");
  }

  private List<Address> takeAll() {
    return Stream.of("a", "b", "c", "d")
        .flatMap(caller -> pool.take(new Borrower(Relay.Kind.ORDER, caller), AB).stream())
        .map(SigningKey::address)
        .toList();
  }

  private static Relay carriedBy(Address key, String caller, Map<ChainId, Wei> cost) {
    var request =
        new Relay.Request(AbiWord.of(1), Relay.Kind.ORDER, Samples.A, Samples.USER, BigInteger.ONE);
    var state = new Relay.Relaying(new Relay.Xt(new XtId(AbiWord.of(1)), key));
    return new Relay(request, caller, Samples.NOW, Samples.NOW, 0, cost, state, 1);
  }

  private static KeyPool poolOf(String... keys) {
    return poolWith(settings(false, keys));
  }

  private static KeyPool poolWith(RelayerProperties settings) {
    return new KeyPool(
        settings, new KeyFunds(settings, (_, _) -> List.of(), new SimpleMeterRegistry()));
  }

  /** Counts how many of eight orders get a key. Only their simulations show their rollups. */
  private int carried(IntFunction<String> callers, Map<ChainId, Wei> needs) {
    var count = 0;
    for (var i = 0; i < 8; i++) {
      var key = ofEight.take(new Borrower(Relay.Kind.ORDER, callers.apply(i)), Map.of());
      if (key.isPresent() && ofEight.confirm(key.get().address(), needs)) {
        ofEight.keep(carriedBy(key.get().address(), callers.apply(i), needs));
        count++;
      }
      key.ifPresent(ofEight::giveBack);
    }
    return count;
  }
}
