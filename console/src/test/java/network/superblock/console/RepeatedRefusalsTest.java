package network.superblock.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Ticker;
import java.math.BigInteger;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.api.order.RelayHeaders;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.xt.QuoteRefusal;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.testkit.RawHttp;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** Runs the console in front of a queue that refuses on request, and else echoes the body. */
@Timeout(60)
class RepeatedRefusalsTest {

  private static final String PREPARE = "/api/v1/xts/prepare";
  private static final String QUOTE_ORDER = "/api/v1/orders/quote";
  private static final String REFUSE = "Refuse";
  private static final AtomicLong NANOS = new AtomicLong();

  private static DisposableServer queue;
  private static ConfigurableApplicationContext context;
  private static RawHttp console;

  @BeforeAll
  static void start() {
    queue =
        HttpServer.create()
            .host("127.0.0.1")
            .handle((request, response) -> {
              var callers = request.requestHeaders().get(REFUSE);
              if (callers != null) {
                response.status(503).header(QuoteRefusal.HEADER, callers);
              }
              return response.sendString(request.receive().aggregate().asString());
            })
            .bindNow();
    var url = "http://127.0.0.1:" + queue.port();
    context =
        ServiceApplication.start(
            ConsoleApplication.class,
            ConsoleApplication.NAME,
            Map.of(
                "server.port", "0",
                "console.slot-service", url,
                "console.xt-queue-service", url,
                "console.relayer-service", url,
                "console.block-store-service", url,
                "console.superblock-service", url),
            beans -> beans.registerBean(Ticker.class, () -> NANOS::get));
    var port = context.getEnvironment().getProperty("local.server.port");
    console = new RawHttp(URI.create("http://127.0.0.1:" + port));
  }

  @AfterAll
  static void stop() {
    context.close();
    queue.disposeNow();
  }

  @Test
  void repeatsARefusalBrieflyAndOnlyForSimilarRequests() {
    var first = console.with(REFUSE, "addresses").post(PREPARE, callOn(1));
    var withKey = console.with("Authorization", "Bearer key").post(PREPARE, callOn(1));
    var elsewhere = console.post(PREPARE, callOn(2));
    var malformed = console.post(PREPARE, "{");
    var repeated = console.with("Origin", "https://dapp.example").post(PREPARE, callOn(1));

    assertThat(first.header(QuoteRefusal.HEADER)).isEmpty();
    assertThat(withKey.status()).isEqualTo(200);
    assertThat(elsewhere.as(UnsignedXt.class)).isEqualTo(callOn(2));
    assertThat(malformed.text()).isEqualTo("{");
    assertThat(repeated.status()).isEqualTo(503);
    assertThat(repeated.text()).contains("urn:superblock:problem:overloaded");
    assertThat(repeated.header("Retry-After")).isPresent();
    assertThat(repeated.header("Access-Control-Allow-Origin")).isPresent();

    NANOS.addAndGet(RepeatedRefusals.LIFETIME.toNanos() - 1);
    assertThat(console.post(PREPARE, callOn(1)).status()).isEqualTo(503);
    NANOS.incrementAndGet();
    assertThat(console.post(PREPARE, callOn(1)).status()).isEqualTo(200);
  }

  @Test
  void aKeyThatCountsAsAnAddressCausesNoRefusalForKeys() {
    var withKey = console.with("Authorization", "Bearer unknown");

    assertThat(withKey.with(REFUSE, "addresses").post(PREPARE, callOn(3)).status()).isEqualTo(503);

    assertThat(withKey.post(PREPARE, callOn(3)).status()).isEqualTo(200);
  }

  @Test
  void aRelayersRequestCountsAsItsCallers() {
    var relayer = console.with("Authorization", "Bearer relayer");
    var forAddress = relayer.with(RelayHeaders.CALLER, "192.0.2.1");
    var forKey = relayer.with(RelayHeaders.CALLER, "key shop");

    forAddress.with(REFUSE, "addresses").post(PREPARE, callOn(4));
    forKey.with(REFUSE, "keys").post(PREPARE, callOn(5));

    assertThat(forKey.post(PREPARE, callOn(4)).status()).isEqualTo(200);
    assertThat(forAddress.post(PREPARE, callOn(5)).status()).isEqualTo(200);
    assertThat(forAddress.post(PREPARE + "?signed=true", callOn(4)).status()).isEqualTo(200);
    assertThat(forAddress.post(PREPARE, callOn(4)).status()).isEqualTo(503);
    assertThat(forKey.post(PREPARE, callOn(5)).status()).isEqualTo(503);
  }

  @Test
  void aRefusalAlsoCoversTheQuotesOfOrdersOnItsRollup() {
    console.with(REFUSE, "addresses").post(PREPARE, callOn(6));

    assertThat(console.post(QUOTE_ORDER, orderOn(7)).status()).isEqualTo(200);
    assertThat(console.post(QUOTE_ORDER, orderOn(6)).status()).isEqualTo(503);
  }

  private static UnsignedOrder orderOn(long chain) {
    var any = Address.ZERO;
    return new UnsignedOrder(new ChainId(chain), any, any, BigInteger.ONE, any, Bytes.EMPTY, any);
  }

  private static UnsignedXt callOn(long chain) {
    return UnsignedXt.of(
        new ChainId(chain), UnsignedCall.of(Address.ZERO, Address.ZERO, Bytes.EMPTY));
  }
}
