package network.superblock.relayer;

import static network.superblock.relayer.Samples.address;
import static network.superblock.relayer.Samples.key;
import static network.superblock.relayer.Samples.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.XtId;
import network.superblock.relayer.postgres.OrderRepository.OpenXt;
import org.junit.jupiter.api.Test;

class KeyPoolTest {

  private static final Address FIRST = SigningKey.fromHex(key(1)).address();
  private static final Address SECOND = SigningKey.fromHex(key(2)).address();
  private static final Address THIRD = SigningKey.fromHex(key(3)).address();

  private final KeyPool pool = poolOf(key(1), key(2), key(3));

  @Test
  void eachKeyIsLentOnce() {
    assertThat(takeAll()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void oneCallerLeavesKeysForOthers() {
    pool.refresh(() -> carriedBy(FIRST));

    assertThat(pool.take("hog")).isPresent();
    assertThat(pool.take("hog")).isEmpty();
    assertThat(takeAll()).containsExactly(THIRD);
  }

  @Test
  void aKeyThatComesBackUnusedIsTheFirstChoiceAgain() {
    pool.giveBack(pool.take("any").orElseThrow());

    assertThat(takeAll()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void onlyAReadingThatBeganAfterAnXtWasStoredFreesItsKey() {
    pool.refresh(() -> {
      pool.keep(FIRST, "any");
      return List.of();
    });
    assertThat(takeAll()).containsExactly(SECOND, THIRD);

    pool.refresh(List::of);
    assertThat(takeAll()).containsExactly(FIRST);
  }

  @Test
  void aKeyWhoseXtHasEndedGoesLastButTheListKeepsItsOrder() {
    pool.keep(FIRST, "any");
    pool.useLast(FIRST);

    assertThat(takeAll()).containsExactly(SECOND, THIRD, FIRST);
    assertThat(pool.addresses()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void theXtOfARemovedKeyChangesNothing() {
    pool.refresh(() -> carriedBy(address(7)));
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
        .flatMap(caller -> pool.take(caller).stream())
        .map(SigningKey::address)
        .toList();
  }

  private static List<OpenXt> carriedBy(Address key) {
    return List.of(new OpenXt(AbiWord.of(1), "hog", key, new XtId(AbiWord.of(1))));
  }

  private static KeyPool poolOf(String... keys) {
    return new KeyPool(settings(false, keys));
  }
}
