package network.superblock.relayer;

import static network.superblock.relayer.Samples.A;
import static network.superblock.relayer.Samples.NOW;
import static network.superblock.relayer.Samples.ORDER;
import static network.superblock.relayer.Samples.PERMIT;
import static network.superblock.relayer.Samples.SIGNATURE;
import static network.superblock.relayer.Samples.address;
import static network.superblock.relayer.Samples.key;
import static network.superblock.relayer.Samples.settings;
import static network.superblock.testkit.TestNetwork.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import network.superblock.api.order.SignedOrder;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.postgres.OrderRepository;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** All users share one address. Each order keeps its turn, because its lookup does not end. */
class OrderRelayTest {

  private final Set<Object> usersWithCredit = ConcurrentHashMap.newKeySet();
  private final Set<Object> ordersInTheirTurn = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Object> lookup = new CompletableFuture<>();
  private final OrderRelay relay = newRelay();

  @AfterEach
  void endTheTurns() {
    lookup.completeExceptionally(new IllegalStateException("the test is over"));
  }

  @Test
  void usersWithCreditHaveTheirOwnTurnsAndTheOthersShareSix() {
    IntStream.range(20, 30).forEach(user -> usersWithCredit.add(address(user)));

    var ofNewUsers = post(0, 20);
    var ofKnownUsers = post(20, 30);

    await().atMost(PATIENCE).until(ordersInTheirTurn::size, count -> count == 16);
    assertThat(ordersInTheirTurn).containsAll(ofKnownUsers).containsAll(ofNewUsers.subList(0, 6));
  }

  private List<Hash32> post(int fromUser, int toUser) {
    var orders =
        IntStream.range(fromUser, toUser)
            .mapToObj(user -> new SignedOrder(A, address(user), PERMIT, ORDER, SIGNATURE, null))
            .toList();
    orders.forEach(order -> relay.relay("192.0.2.1", order).onErrorComplete().subscribe());
    return orders.stream().map(SignedOrder::id).toList();
  }

  private OrderRelay newRelay() {
    var orders =
        (OrderRepository)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {OrderRepository.class},
                (_, method, arguments) -> answer(method.getName(), arguments));
    var settings = settings(false, key(1));
    return new OrderRelay(
        settings,
        new KeyPool(settings, orders),
        orders,
        new SuperblockClient(settings.network()),
        JsonMapper.shared(),
        InstantSource.fixed(NOW),
        new SimpleMeterRegistry());
  }

  private Mono<?> answer(String query, Object[] arguments) {
    if (query.equals("creditOf")) {
      return Mono.just(new OrderRepository.UserCredit(1, 1))
          .filter(_ -> usersWithCredit.contains(arguments[1]));
    }
    assertThat(query).isEqualTo("findById");
    ordersInTheirTurn.add(arguments[0]);
    return Mono.fromFuture(lookup);
  }
}
