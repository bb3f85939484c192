package network.superblock.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import jakarta.validation.Validation;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.api.ApiLimits;
import network.superblock.service.jsonrpc.JsonRpcSockets;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.service.security.AccessRule;
import network.superblock.service.security.AccessRules;
import network.superblock.testkit.RawHttp;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.validation.ValidationBindHandler;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.cloud.gateway.config.HttpClientProperties;
import org.springframework.cloud.gateway.event.RefreshRoutesResultEvent;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpMethod;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.validation.beanvalidation.SpringValidatorAdapter;
import org.springframework.web.reactive.function.BodyInserters;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.reactive.handler.SimpleUrlHandlerMapping;
import org.springframework.web.reactive.socket.CloseStatus;
import org.springframework.web.reactive.socket.WebSocketHandler;
import org.springframework.web.reactive.socket.WebSocketMessage;
import org.springframework.web.reactive.socket.WebSocketSession;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.HttpClientResponse;
import reactor.netty.http.client.WebsocketClientSpec;

/** Runs the console in front of a service with the real security. All other services are away. */
@Timeout(60)
class ConsoleTest {

  private static final String AWAY = "http://127.0.0.1:1";
  private static final int FRAMES = 20;
  private static final String KEY = "sbk_key";
  private static final String DAPP = "https://dapp.example";
  private static final Map<String, String> SETTINGS =
      Map.ofEntries(
          Map.entry("server.port", "0"),
          Map.entry("console.slot-service", AWAY),
          Map.entry("console.xt-queue-service", AWAY),
          Map.entry("console.block-store-service", AWAY),
          Map.entry("console.superblock-service", "http://no-such-host.invalid"),
          Map.entry("console.sequencers[0].chain", "77777"),
          Map.entry("console.sequencers[0].url", AWAY),
          Map.entry("console.sequencers[0].explorer", "https://scan.example/a"),
          Map.entry("console.gateways[0].name", "west"),
          Map.entry("console.gateways[0].url", AWAY));

  /** This has no component annotation, so that the console's scan does not find it. */
  @EnableAutoConfiguration
  static class Guarded {

    @Bean
    AccessRules access() {
      return AccessRules.of(
          AccessRule.open(HttpMethod.POST, "/"),
          AccessRule.open(HttpMethod.POST, "/api/v1/xts/*/cancellation"));
    }

    @Bean
    WebFilter recordCredentials() {
      return (exchange, chain) -> {
        for (var name : List.of("Authorization", "Cookie")) {
          credentials.addAll(exchange.getRequest().getHeaders().getOrEmpty(name));
        }
        paths.add(exchange.getRequest().getPath().value());
        return chain.filter(exchange);
      };
    }

    @Bean
    SimpleUrlHandlerMapping echo() {
      WebSocketHandler echo =
          session ->
              session.send(
                  session
                      .receive()
                      .map(WebSocketMessage::getPayloadAsText)
                      .concatMap(text ->
                          Flux.range(0, FRAMES).map(i -> frame(session, i, text.repeat(100_000)))));
      WebSocketHandler full =
          session -> JsonRpcSockets.refuse(session, CloseStatus.create(1008, "full"));
      WebSocketHandler either = session -> (isFull ? full : echo).handle(session);
      return new SimpleUrlHandlerMapping(Map.of("/", either), 0);
    }

    @Bean
    WebFilter slowHandshakes() {
      return (exchange, chain) ->
          isSlow && exchange.getRequest().getHeaders().getUpgrade() != null
              ? Mono.never()
              : chain.filter(exchange);
    }

    /** A sequencer cuts a large response into frames in the same way. */
    private static WebSocketMessage frame(WebSocketSession session, int index, String text) {
      var isLast = index == FRAMES - 1;
      return new WebSocketMessage(
          WebSocketMessage.Type.TEXT,
          session.bufferFactory().wrap(new byte[0]),
          index == 0
              ? new TextWebSocketFrame(isLast, 0, text)
              : new ContinuationWebSocketFrame(isLast, 0, text));
    }

    @Bean
    RouterFunction<ServerResponse> endpoints() {
      return RouterFunctions.route()
          .POST("/**", request -> ServerResponse.ok().bodyValue(request.path()))
          .GET(
              "/api/v1/rollups",
              _ -> ServerResponse.ok().bodyValue(Map.of("at", Map.of(), "rollups", registry)))
          .GET(
              "/api/v1/xts/events",
              request ->
                  request.headers().firstHeader("Last-Event-ID") != null
                      ? ServerResponse.status(410).build()
                      : ServerResponse.ok()
                          .body(
                              BodyInserters.fromServerSentEvents(
                                  Flux.<ServerSentEvent<Object>>never()
                                      .startWith(
                                          List.of(
                                              ServerSentEvent.builder()
                                                  .comment("connected")
                                                  .build())))))
          .build();
    }
  }

  private static ConfigurableApplicationContext service;

  private static ConfigurableApplicationContext context;
  private static URI base;
  private static volatile boolean isFull;
  private static volatile boolean isSlow;
  private static volatile List<Map<String, ?>> registry = List.of();
  private static final List<String> paths = new CopyOnWriteArrayList<>();
  private static final List<String> credentials = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    var hash =
        HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(KEY.getBytes(UTF_8)));
    var keys = Files.writeString(directory.resolve("keys"), "ops admin sha256:" + hash);
    service =
        ServiceApplication.start(
            Guarded.class,
            "guarded",
            Map.of(
                "server.port",
                0,
                "server.shutdown",
                "immediate",
                "superblock.security.keys-file",
                keys,
                "superblock.security.limit.per-address",
                2,
                "superblock.security.limit.period",
                "1h",
                "superblock.security.limit.trusted-proxies",
                1));
    var settings = new TreeMap<>(SETTINGS);
    settings.put("console.xt-queue-service", address(service));
    settings.put("console.sequencers[0].url", address(service));
    settings.put("console.sequencers[1].chain", "5");
    settings.put("console.sequencers[1].url", AWAY);
    context = ServiceApplication.start(ConsoleApplication.class, ConsoleApplication.NAME, settings);
    base = URI.create(address(context));
  }

  @AfterAll
  static void stop() {
    context.close();
    service.close();
  }

  private static String address(ConfigurableApplicationContext of) {
    return "http://127.0.0.1:" + of.getEnvironment().getProperty("local.server.port");
  }

  @Test
  void itsMetricsShowNoInventedMethodAndNoServicesAddress() {
    send("INVENTED", "/api/v1/xts");

    assertThat(get("/actuator/prometheus").text())
        .contains("http_server_requests")
        .doesNotContain("INVENTED", address(service), "spring_cloud_gateway");
  }

  @ParameterizedTest
  @CsvSource({"/", "/xt/0x12", "/block/77777/5", "/search?q=1"})
  void servesThePageAndAllThatItIsMadeOf(String path) {
    var page = get(path);
    assertThat(page.status()).isEqualTo(200);
    assertThat(page.headers().firstValue("content-type").orElse("")).startsWith("text/html");
    for (var part : page.text().split("\"", -1)) {
      if (part.endsWith(".js") || part.endsWith(".css") || part.endsWith(".svg")) {
        assertThat(get(part).status()).as(part).isEqualTo(200);
      }
    }
    assertThat(get("/js/main.js").headers().firstValue("content-type").orElse(""))
        .contains("javascript");
    assertThat(get("/application.yml").status()).isEqualTo(404);
    assertThat(get("/js/../console.yml").status()).isEqualTo(404);
  }

  @Test
  void letsThePageRunItsOwnScriptsAndCallItsOwnAddressAlone() {
    for (var path : List.of("/", "/xts", "/js/main.js", "/css/base.css", "/nothing")) {
      var headers = get(path).headers();
      assertThat(headers.allValues("content-security-policy"))
          .as(path)
          .singleElement()
          .asString()
          .startsWith("default-src 'self';")
          .doesNotContain("unsafe", "http");
      assertThat(headers.firstValue("x-content-type-options")).contains("nosniff");
      assertThat(headers.firstValue("referrer-policy")).contains("no-referrer");
      assertThat(headers.firstValue("cache-control").orElse("")).contains("no-cache");
    }
  }

  @Test
  void waitsLongerThanTheRelayer() {
    assertThat(context.getBean(HttpClientProperties.class).getResponseTimeout())
        .isGreaterThan(ApiLimits.RELAYER_TIMEOUT);
  }

  @Test
  void namesTheServicesButNotTheirAddresses() {
    assertThat(get("/api/v1/network").text())
        .contains("sequencer-77777", "p2p-gateway-west", "\"demos\":false", "\"relayer\":false")
        .contains("\"explorers\":{\"77777\":\"https://scan.example/a\"}")
        .doesNotContain("http://");
    assertThat(get("/api/v1/demos").status()).isEqualTo(404);
    assertThat(get("/services/xt-queue-service/actuator/prometheus").status()).isEqualTo(404);
  }

  @Test
  void servesEachRollupWhileTheRegistryHasItActive() {
    var settings = new TreeMap<>(SETTINGS);
    try (var other = startOpenService()) {
      settings.put("console.slot-service", address(other));
      try (var console =
          ServiceApplication.start(ConsoleApplication.class, ConsoleApplication.NAME, settings)) {
        var http = new RawHttp(URI.create(address(console)));
        registry =
            List.of(
                Map.of(
                    "chainId", 901, "kind", "OP_STACK", "active", true, "endpoint", address(other)),
                Map.of("chainId", 902, "active", true, "endpoint", address(console) + "/rpc/902"),
                Map.of("chainId", 903, "active", true, "endpoint", "no address"),
                Map.of("chainId", 77777, "active", true, "endpoint", address(other)));

        await()
            .atMost(Duration.ofSeconds(20))
            .until(() -> http.send("POST", "/rpc/901").status() == 200);

        assertThat(http.send("GET", "/api/v1/network").text())
            .contains("sequencer-901")
            .doesNotContain("902", "903");
        assertThat(http.send("GET", "/api/v1/network/readiness").text()).doesNotContain("901");
        assertThat(http.send("POST", "/rpc/77777").status())
            .as("the setting goes first")
            .isEqualTo(503);
        registry = List.of(Map.of("chainId", 901, "active", false, "endpoint", address(other)));
        await()
            .atMost(Duration.ofSeconds(20))
            .until(() -> http.send("POST", "/rpc/901").status() == 404);
      }
    }
  }

  @Test
  void theFirstRequestDoesNotUndoAConcurrentChangeOfTheRegistry() {
    var held = new CompletableFuture<Boolean>();
    var refreshed = new CompletableFuture<Boolean>();
    // If a request makes the gateway look up its routes, this delays the result past the refresh.
    RouteLocator slow =
        () -> {
          if (!Schedulers.isInNonBlockingThread()) {
            return Flux.empty();
          }
          held.complete(true);
          return Mono.fromFuture(refreshed).thenMany(Flux.empty());
        };
    registry = List.of();
    try (var other = startOpenService()) {
      var settings = new TreeMap<>(SETTINGS);
      settings.put("console.slot-service", address(other));
      try (var console =
          ServiceApplication.start(
              ConsoleApplication.class,
              ConsoleApplication.NAME,
              settings,
              beans -> beans.registerBean("slowRoutes", RouteLocator.class, () -> slow))) {
        console.addApplicationListener(event -> {
          if (event instanceof RefreshRoutesResultEvent) {
            refreshed.complete(true);
          }
        });
        var http = new RawHttp(URI.create(address(console)));
        var first = CompletableFuture.supplyAsync(() -> http.send("POST", "/rpc/901"));
        CompletableFuture.anyOf(held, first).join();

        registry = List.of(Map.of("chainId", 901, "active", true, "endpoint", address(other)));
        CompletableFuture.allOf(refreshed, first).join();

        assertThat(http.send("POST", "/rpc/901").status()).isEqualTo(200);
      }
    }
  }

  private static ConfigurableApplicationContext startOpenService() {
    return ServiceApplication.start(
        Guarded.class,
        "open",
        Map.of(
            "server.port",
            0,
            "server.shutdown",
            "immediate",
            "superblock.security.profile",
            "devnet"));
  }

  @Test
  void returns503ForAServiceThatIsAwayAndStaysReady() {
    for (var path : List.of("slots", "superblocks", "chains/1/blocks", "network/readiness")) {
      assertThat(get("/api/v1/" + path).status()).as(path).isEqualTo(503);
    }
    assertThat(get("/api/v1/slots").text()).contains("slot-service does not respond");
    assertThat(get("/api/v1/network/readiness").text())
        .contains("\"slot-service\":false", "\"xt-queue-service\":true");
    assertThat(get("/api/v1/openapi.json").text())
        .contains(
            "/api/v1/events", "is incomplete.** There was no response from block-store-service, ");
    assertThat(get("/actuator/health/readiness").status()).isEqualTo(200);
  }

  @Test
  void theServiceChecksKeysAndLimitsEachCallerWhateverAddressItClaims() {
    assertThat(postFrom("127.0.0.2", "X-Forwarded-For", "10.0.0.1")).isEqualTo(401);
    assertThat(postFrom("127.0.0.2", "Authorization", "Bearer wrong")).isEqualTo(401);
    assertThat(postFrom("127.0.0.2", "X-Forwarded-For", "10.0.0.2")).isEqualTo(429);
    assertThat(postFrom("127.0.0.3", "X-Forwarded-For", "127.0.0.2")).isEqualTo(401);
    assertThat(postFrom("127.0.0.2", "Authorization", "Bearer " + KEY)).isEqualTo(200);
  }

  @Test
  void otherPagesMayReadAndUseJsonRpcButNotWriteWithAKey() {
    var bearer = "Bearer " + KEY;
    var rpc = send("POST", "/rpc/77777", "Origin", DAPP, "Authorization", bearer);
    assertThat(rpc.text()).isEqualTo("/");
    var preflight =
        send("OPTIONS", "/rpc/77777", "Origin", DAPP, "Access-Control-Request-Method", "POST");
    for (var response : List.of(rpc, preflight, send("GET", "/api/v1/slots", "Origin", DAPP))) {
      assertThat(response.headers().allValues("Access-Control-Allow-Origin")).containsExactly("*");
    }
    for (var site : Map.of("cross-site", 403, "same-origin", 200).entrySet()) {
      var headers =
          new String[] {"Origin", DAPP, "Authorization", bearer, "Sec-Fetch-Site", site.getKey()};
      assertThat(send("POST", "/api/v1/xts", headers).status()).isEqualTo(site.getValue());
    }
  }

  @Test
  void theServiceDecidesWhetherOtherPagesMayPostWithoutAKey() {
    for (var path : Map.of("/api/v1/xts/0x01/cancellation", 200, "/api/v1/xts", 401).entrySet()) {
      var response = post("127.0.0.4", path.getKey(), "Origin", DAPP);
      assertThat(response.status().code()).isEqualTo(path.getValue());
      assertThat(response.responseHeaders().getAll("Access-Control-Allow-Origin"))
          .containsExactly("*");
    }
  }

  @Test
  void otherPagesMayReadAServicesEventStream() {
    try (var response = new RawHttp(base).with("Origin", DAPP).events("/api/v1/xts/events")) {
      assertThat(response.nextLine()).contains("connected");
      assertThat(response.headers().allValues("Access-Control-Allow-Origin")).containsExactly("*");
    }
  }

  @Test
  void forwardsLargeWebSocketMessagesFromAnyPage() {
    assertThat(echoed("/rpc/77777").length()).isEqualTo(FRAMES * 300_000).isGreaterThan(5 << 20);
    assertThatThrownBy(() -> echoed("/api/v1/xts")).hasMessageContaining("400");
    assertThatThrownBy(() -> echoed("/rpc/5")).hasMessageContaining("503");
  }

  @Test
  void aWebSocketThatTheSequencerRefusesClosesWithItsReason() {
    isFull = true;
    try {
      for (var i = 0; i < 5; i++) {
        assertThat(closeOf("ask")).isEqualTo("1008 full");
        assertThat(closeOf()).isEqualTo("1008 full");
      }
    } finally {
      isFull = false;
    }
  }

  @Test
  void aWebSocketWhoseMessageIsTooLargeClosesWithAReason() {
    for (var i = 0; i < 20; i++) {
      assertThat(closeOf("x".repeat((1 << 20) + 1))).isEqualTo("1009 the message is too large");
    }
  }

  @Test
  void aMessageThatIsTooLargeIsRefusedBeforeTheSequencerHasAccepted() {
    isSlow = true;
    try {
      assertThat(closeOf("x".repeat((1 << 20) + 1))).isEqualTo("1009 the message is too large");
    } finally {
      isSlow = false;
    }
  }

  /** Sends messages on a new WebSocket, and returns the code and the reason of its closing. */
  private static String closeOf(String... messages) {
    var closed = new CompletableFuture<String>();
    var listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            closed.complete(code + " " + reason);
            return closed;
          }

          @Override
          public void onError(WebSocket socket, Throwable failure) {
            closed.completeExceptionally(failure);
          }
        };
    var socket = new RawHttp(base).webSocket("/rpc/77777", listener);
    for (var message : messages) {
      var _ = socket.sendText(message, true);
    }
    return closed.join();
  }

  @Test
  void sequencersNeverSeeACallersCredentials() {
    credentials.clear();
    var headers = new String[] {"Authorization", "Bearer " + KEY, "Cookie", "session=1"};
    assertThat(send("POST", "/rpc/77777", headers).status()).isEqualTo(200);
    assertThat(send("GET", "/services/sequencer-77777/actuator/health/liveness", headers).status())
        .isEqualTo(200);
    assertThat(echoed("/rpc/77777")).startsWith("ask");
    assertThat(credentials).isEmpty();

    send("POST", "/api/v1/xts", headers);
    assertThat(credentials).contains("Bearer " + KEY);
  }

  @Test
  void pagesThatAskTogetherShareAResponse() {
    paths.clear();
    var began = System.nanoTime();
    var shared = context.getBean(SharedReadsController.class);
    var responses =
        Flux.range(0, 200)
            .flatMap(_ -> shared.read("sequencer-77777", "/api/v1/sequencer"))
            .count()
            .block();

    assertThat(responses).isEqualTo(200);
    assertThat(Collections.frequency(paths, "/api/v1/sequencer"))
        .isBetween(1, (int) (Duration.ofNanos(System.nanoTime() - began).toMillis() / 250));
    assertThat(get("/shared/sequencer-5/api/v1/slots/7").status()).isEqualTo(404);
    assertThat(get("/shared/slot-service/api/v1/slots/7").status()).isEqualTo(503);
    assertThat(get("/shared/xt-queue-service/actuator/prometheus").status()).isEqualTo(404);
  }

  /** Sends "ask" in two frames right after the handshake, and returns the response. */
  private static String echoed(String path) {
    return HttpClient.newConnection()
        .headers(headers -> headers.set("Origin", DAPP).set("Authorization", "Bearer " + KEY))
        .websocket(WebsocketClientSpec.builder().maxFramePayloadLength(1 << 20).build())
        .uri(base + path)
        .handle((in, out) ->
            out.sendObject(
                    Flux.just(
                        new TextWebSocketFrame(false, 0, "a"),
                        new ContinuationWebSocketFrame(true, 0, "sk")))
                .then()
                .thenMany(in.aggregateFrames(8 << 20).receive().asString().take(1)))
        .next()
        .blockOptional()
        .orElseThrow();
  }

  @Test
  void theEventStreamSkipsForgottenEventsAndIsShared() {
    assertThat(send("GET", "/api/v1/events", "Last-Event-ID", "7").status()).isEqualTo(400);
    var resuming = new RawHttp(base).with("Last-Event-ID", "xt-queue-service=7");
    paths.clear();
    try (var first = resuming.events("/api/v1/events");
        var second = resuming.events("/api/v1/events")) {
      for (var events : List.of(first, second)) {
        assertThat(events.until(event -> event.data().contains("\"connected")).getLast().data())
            .contains("xt-queue-service");
      }
      assertThat(paths).containsOnlyOnce("/api/v1/xts/events");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "console.slot-service, javascript:alert(1), console.slot-service",
    "console.slot-service, http://a/path, slot-service",
    "console.xt-queue-service, http://user:secret@a, console.xt-queue-service",
    "console.block-store-service, http://a/?x=1, console.block-store-service",
    "console.superblock-service, ftp://a, console.superblock-service",
    "console.sequencers[0].chain, 0, must be positive",
    "console.sequencers[0].url, a/b, 'console.sequencers[].url'",
    "console.sequencers[0].explorer, javascript:alert(1), 'console.sequencers[].explorer'",
    "console.gateways[0].name, ' ', must match",
    "console.reserves[0].chain, 5, reserves[0].address",
    "console.reserves[0].address, 0x12, console.reserves[0].address",
    "console.demos, file:///etc, console.demos"
  })
  void refusesAWrongAddress(String setting, String value, String words) {
    var settings = new TreeMap<>(SETTINGS);
    settings.put(setting, value);
    assertThatThrownBy(() -> bind(settings)).hasStackTraceContaining(words);
  }

  @Test
  void refusesToGuessAnAddress() {
    var settings = new TreeMap<>(SETTINGS);
    settings.remove("console.superblock-service");
    assertThatThrownBy(() -> bind(settings))
        .hasStackTraceContaining("console.superblock-service is missing");
  }

  private static ConsoleProperties bind(Map<String, String> settings) {
    var validator =
        new SpringValidatorAdapter(Validation.buildDefaultValidatorFactory().getValidator());
    return new Binder(new MapConfigurationPropertySource(settings))
        .bindOrCreate(
            "console", Bindable.of(ConsoleProperties.class), new ValidationBindHandler(validator));
  }

  private static int postFrom(String address, String header, String value) {
    return post(address, "/api/v1/xts", header, value).status().code();
  }

  private static HttpClientResponse post(String address, String path, String header, String value) {
    return HttpClient.newConnection()
        .bindAddress(() -> new InetSocketAddress(InetAddress.ofLiteral(address), 0))
        .headers(headers -> headers.set(header, value))
        .post()
        .uri(base + path)
        .response()
        .blockOptional()
        .orElseThrow();
  }

  private static RawHttp.Response get(String path) {
    return send("GET", path, "Accept", "*/*");
  }

  private static RawHttp.Response send(String method, String path, String... headers) {
    var raw = new RawHttp(base);
    for (var i = 0; i < headers.length; i += 2) {
      raw = raw.with(headers[i], headers[i + 1]);
    }
    return raw.send(method, path);
  }
}
