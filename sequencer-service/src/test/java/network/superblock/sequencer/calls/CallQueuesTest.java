package network.superblock.sequencer.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.resilience4j.ratelimiter.RateLimiter;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.security.Caller;
import network.superblock.service.simulation.SimulationPurpose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpHeaders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A double stands in for the client, so that an {@code eth_call} lasts as long as the test says.
 */
@Timeout(60)
class CallQueuesTest {

  private final CountDownLatch release = new CountDownLatch(1);
  private final AtomicInteger largeReads = new AtomicInteger();
  private final ExecutionClient client =
      (ExecutionClient)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {ExecutionClient.class},
              (_, _, call) -> {
                if (call[0].equals("eth_call") || Arrays.deepToString(call).contains("slow")) {
                  release.await();
                }
                if (call[0].equals("eth_getTransactionReceipt")
                    && ((Object[]) call[1])[0].toString().equalsIgnoreCase("\"0xab\"")) {
                  if (largeReads.incrementAndGet() > 1) {
                    release.await();
                  }
                  return JsonMapper.shared().createArrayNode().add("0".repeat(1 << 20));
                }
                return JsonMapper.shared()
                    .createObjectNode()
                    .put("wasHeld", release.getCount() > 0);
              });
  private final PublicCalls calls =
      new PublicCalls(
          new PublicClient(client, Optional.empty()),
          InstantSource.fixed(Instant.EPOCH),
          Duration.ofMinutes(1),
          Set.of("txpool_status"));

  @Test
  void executionsRunTwoAtATimeAndHoldUpNeitherReadsNorTheQueuesSimulations() {
    var _ = call("another hog", "eth_call", "latest");
    var _ = call("hog", "eth_call", "latest");
    var executions =
        List.of(
            call("a", "eth_estimateGas", "latest"),
            call("b", "eth_getBalance", "pending"),
            call("c", "txpool_status", "latest"));
    try {
      assertThat(call("hog", "eth_getBalance", "latest").join()).isNotNull();
      var queue = caller(SimulationPurpose.OFFER.callerName().value());
      assertThat(calls.execute(queue, () -> "simulated").block()).isEqualTo("simulated");
    } finally {
      release.countDown();
    }

    assertThat(executions).noneMatch(response -> response.join().get("wasHeld").asBoolean());
  }

  @Test
  void aLargeReceiptIsReadTwoAtATimeAndOtherReceiptsWaitForNothing() {
    receipt("first", "0xab").join();
    var _ = call("hog", "eth_call", "latest");
    var large = IntStream.range(0, 16).mapToObj(i -> receipt("hog" + i, "0xAB")).toList();
    try {
      await().until(() -> largeReads.get() > 2);
      var honest = IntStream.range(0, 200).mapToObj(i -> receipt("wallet", "0x" + i)).toList();

      assertThat(honest).allMatch(response -> response.join().get("wasHeld").asBoolean());
      assertThat(largeReads).hasValue(3);
    } finally {
      large.forEach(response -> response.cancel(true));
      release.countDown();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "eth_estimateGas",
        "eth_getBlockByNumber",
        "eth_getBalance",
        "eth_getFilterChanges"
      })
  void noCallerHoldsAllCapacity(String method) {
    var filter = call("wallet", "eth_newFilter", "latest").join();
    var slow = JsonMapper.shared().createArrayNode().add(filter).add("slow");
    var quick = JsonMapper.shared().createArrayNode().add(filter);
    try {
      for (var i = 0; i < 20; i++) {
        var _ = calls.forward(caller("hog"), method, slow.deepCopy()).toFuture();
      }

      assertThat(calls.forward(caller("wallet"), method, quick).toFuture())
          .succeedsWithin(Duration.ofSeconds(30));
    } finally {
      release.countDown();
    }
  }

  @Test
  void aLateCallFailsButKeepsItsPermit() {
    var hasty =
        new PublicCalls(
            new PublicClient(client, Optional.empty()),
            InstantSource.fixed(Instant.EPOCH),
            Duration.ofMillis(1),
            Set.of());
    var late = hasty.execute(caller("hog"), () -> client.read("eth_call")).toFuture();
    assertThatThrownBy(late::join).hasMessageContaining("does not respond in time");

    var wasHeld = new CompletableFuture<Boolean>();
    var _ = hasty.execute(caller("hog"), () -> wasHeld.complete(release.getCount() > 0)).toFuture();
    release.countDown();

    assertThat(wasHeld.join()).isFalse();
  }

  private CompletableFuture<JsonNode> receipt(String caller, String hash) {
    var parameters = JsonMapper.shared().createArrayNode().add(hash);
    return calls.forward(caller(caller), "eth_getTransactionReceipt", parameters).toFuture();
  }

  private CompletableFuture<JsonNode> call(String caller, String method, String block) {
    var parameters =
        JsonMapper.shared()
            .createArrayNode()
            .add(JsonMapper.shared().createObjectNode())
            .add(block);
    return calls.forward(caller(caller), method, parameters).toFuture();
  }

  private static Caller caller(String name) {
    return new Caller(
        CallerName.parse(name), RateLimiter.ofDefaults(name), true, new HttpHeaders(), false);
  }
}
