package network.superblock.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.api.network.ReserveList.ReserveReport;
import network.superblock.api.network.ReserveList.ReserveStock;
import network.superblock.console.ConsoleProperties.Reserve;
import network.superblock.console.ConsoleProperties.Sequencer;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import tools.jackson.databind.json.JsonMapper;

@Timeout(60)
class ReservesControllerTest {

  private static final Address RESERVE = account(1);
  private static final Address NO_CONTRACT = account(2);
  private static final Address REVERTING = account(3);
  private static final Address FROZEN = account(4);
  private static final BigInteger LARGE = BigInteger.TWO.pow(255);

  /** The return data of {@code wrapper}, {@code local}, {@code funder}, {@code fee} and stock. */
  private static final Map<String, String> GETTERS =
      Map.of(
          "0xac210cc7", "0x%064x".formatted(0xaa),
          "0x0f166ad4", "0x%064x".formatted(0),
          "0x041ae880", "0x%064x".formatted(0xbb),
          "0xddca3f43", "0x%064x".formatted(500),
          "0xbdf3c4ae", "0x%064x%064x".formatted(LARGE, 7));

  private final AtomicInteger calls = new AtomicInteger();
  private final Set<Address> deployed = ConcurrentHashMap.newKeySet();
  private final DisposableServer rollup =
      HttpServer.create()
          .host("127.0.0.1")
          .handle((request, response) ->
              response
                  .header("Content-Type", "application/json")
                  .sendString(request.receive().aggregate().asString().flatMap(this::respond)))
          .bindNow();

  @AfterEach
  void stop() {
    rollup.disposeNow();
  }

  @Test
  void listsWhatItCanReadAndLeavesOutTheRest() {
    deployed.add(RESERVE);
    var controller =
        listing(
            new Reserve(1, FROZEN),
            new Reserve(1, NO_CONTRACT),
            new Reserve(1, REVERTING),
            new Reserve(1, RESERVE),
            new Reserve(1, RESERVE),
            new Reserve(2, RESERVE));

    var stock = new ReserveStock(LARGE.toString(), "7");
    assertThat(read(controller))
        .containsExactly(
            new ReserveReport(
                new ChainId(1), RESERVE, account(0xaa), Address.ZERO, account(0xbb), 500, stock));
  }

  @Test
  void requestsShareOneRead() {
    deployed.add(RESERVE);
    var controller = listing(new Reserve(1, RESERVE));

    Mono.zip(controller.reserves(), controller.reserves(), controller.reserves()).block();

    assertThat(calls).hasValue(GETTERS.size());
  }

  @Test
  void listsAReserveOnceItIsDeployed() {
    var controller = listing(new Reserve(1, RESERVE));
    assertThat(read(controller)).isEmpty();

    deployed.add(RESERVE);

    Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> read(controller).size() == 1);
  }

  private Mono<String> respond(String request) {
    calls.incrementAndGet();
    var call = JsonMapper.shared().readTree(request).at("/params/0");
    var to = Address.fromHex(call.path("to").asString());
    if (to.equals(FROZEN)) {
      return Mono.never();
    }
    if (to.equals(REVERTING)) {
      return Mono.just("{\"error\": {\"code\": 3}}");
    }
    var result = deployed.contains(to) ? GETTERS.get(call.path("data").asString()) : "0x";
    return Mono.just("{\"result\": \"%s\"}".formatted(result));
  }

  private ReservesController listing(Reserve... reserves) {
    var url = URI.create("http://127.0.0.1:" + rollup.port());
    var sequencers = List.of(new Sequencer(1, url, null));
    var properties =
        new ConsoleProperties(
            "test", url, url, url, url, sequencers, List.of(), List.of(reserves), null, null, 0);
    var client = WebClient.create();
    var upstreams = new Upstreams(properties, client, _ -> {});
    return new ReservesController(properties, new ContractReads(upstreams, client));
  }

  private static List<ReserveReport> read(ReservesController controller) {
    return controller.reserves().blockOptional().orElseThrow().reserves();
  }

  private static Address account(int number) {
    return Address.fromHex("0x%040x".formatted(number));
  }
}
