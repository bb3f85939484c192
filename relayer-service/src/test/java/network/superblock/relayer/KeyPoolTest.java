package network.superblock.relayer;

import static network.superblock.relayer.Samples.address;
import static network.superblock.relayer.Samples.key;
import static network.superblock.relayer.Samples.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.relayer.postgres.OrderRepository;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

class KeyPoolTest {

  private static final Address FIRST = SigningKey.fromHex(key(1)).address();
  private static final Address SECOND = SigningKey.fromHex(key(2)).address();
  private static final Address THIRD = SigningKey.fromHex(key(3)).address();

  /** Postgres answers with these keys of stored xTs. */
  private Flux<Address> stored = Flux.empty();

  private final KeyPool pool = poolOf(key(1), key(2), key(3), key(4), key(5), key(6));

  @Test
  void eachKeyIsLentOnce() {
    assertThat(takeAll()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void ordersWithoutCreditGetOnlyTheSecondHalfOfTheKeys() {
    assertThat(takeAll(false)).isEqualTo(pool.addresses().subList(3, 6));
    assertThat(takeAll(true)).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void aSingleKeyServesAllOrders() {
    assertThat(poolOf(key(1)).take(true)).isPresent();
    assertThat(poolOf(key(1)).take(false)).isPresent();
  }

  @Test
  void aKeyThatComesBackIsTheFirstChoiceAgain() {
    pool.giveBack(pool.take(true).orElseThrow());
    assertThat(takeAll()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void aKeyStaysBusyUntilItsStoredXtEnds() {
    var key = pool.take(true).orElseThrow();
    stored = Flux.just(key.address());
    pool.giveBack(key);
    assertThat(takeAll()).containsExactly(SECOND, THIRD);

    stored = Flux.empty();
    assertThat(takeAll()).containsExactly(FIRST);
  }

  @Test
  void aFailedKeyGoesLastButTheListKeepsItsOrder() {
    pool.useLast(FIRST);
    assertThat(takeAll()).containsExactly(SECOND, THIRD, FIRST);
    assertThat(pool.addresses()).startsWith(FIRST, SECOND, THIRD);
  }

  @Test
  void theXtOfARemovedKeyChangesNothing() {
    stored = Flux.just(address(7));
    pool.useLast(address(7));
    assertThat(takeAll()).containsExactly(FIRST, SECOND, THIRD);
  }

  @Test
  void anOutageOfPostgresLendsNoKeyAndLosesNone() {
    stored = Flux.error(new IllegalStateException("Postgres is away"));
    assertThatThrownBy(() -> pool.take(true)).hasMessage("Postgres is away");

    stored = Flux.empty();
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
    return takeAll(true);
  }

  /** The limit ends the test if the pool lends a key twice. */
  private List<Address> takeAll(boolean isCovered) {
    return Stream.generate(() -> pool.take(isCovered))
        .limit(4)
        .flatMap(Optional::stream)
        .map(SigningKey::address)
        .toList();
  }

  private KeyPool poolOf(String... keys) {
    var orders =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {OrderRepository.class},
            (_, method, _) -> {
              assertThat(method.getName()).isEqualTo("busySenders");
              return stored.map(OrderRepository.Sender::new);
            });
    return new KeyPool(settings(false, keys), (OrderRepository) orders);
  }
}
