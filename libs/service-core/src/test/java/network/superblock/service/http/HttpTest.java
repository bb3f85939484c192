package network.superblock.service.http;

import static java.net.http.HttpRequest.BodyPublishers.ofByteArray;
import static java.net.http.HttpRequest.BodyPublishers.ofString;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.api.Page;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.service.lifecycle.UnavailableException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(60)
class HttpTest {

  record Leg(ChainId chainId, List<Bytes> rawTransactions) {}

  record Note(@JsonProperty("final") boolean last, @Nullable String text, Optional<Long> count) {}

  record Order(List<Leg> transactions) {}

  record Payment(@Nullable Address to, @Nullable Long gas, @Nullable BigInteger amount) {}

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import(Api.class)
  static class App {}

  @RestController
  static class Api {

    final RecentEvents<String> events = new RecentEvents<>(3);
    final NewEventSignal news = new NewEventSignal();
    private final EventStreams streams;

    Api(EventStreams streams) {
      this.streams = streams;
    }

    @PostMapping("/orders")
    Mono<Order> post(@RequestBody Order order) {
      return Mono.just(order);
    }

    @PostMapping("/payments")
    Mono<Payment> pay(@RequestBody Payment payment) {
      return Mono.just(payment);
    }

    @GetMapping("/chains/{chain}")
    String chain(@PathVariable long chain) {
      return "chain " + chain;
    }

    @GetMapping("/list")
    Page<Integer> list(
        @RequestParam(required = false) Integer limit,
        @RequestParam(required = false) @Nullable String cursor) {
      var request = PageRequest.of(limit, cursor);
      var from = request.after().map(Cursor::asLong).orElse(0L).intValue();
      var all = List.of(1, 2, 3, 4, 5);
      return request.page(
          all.stream().filter(i -> i > from).limit(request.fetch()).toList(), i -> Cursor.of(i));
    }

    @GetMapping({"/note", "/api/v1/peers"})
    Note note() {
      return new Note(true, null, Optional.empty());
    }

    @GetMapping("/broken")
    Mono<String> broken() {
      return Mono.error(new IllegalStateException("secret: 42"));
    }

    @GetMapping("/away")
    Mono<String> away() {
      return Mono.error(new UnavailableException("L1 is away", new RuntimeException()));
    }

    @GetMapping(path = "/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    Flux<ServerSentEvent<String>> events(
        @RequestHeader(name = "Last-Event-ID", required = false) @Nullable String last) {
      return streams.after(EventStreams.lastEventId(last, 0), events, news);
    }
  }

  private static ConfigurableApplicationContext context;
  private static URI base;
  private static final HttpClient client = HttpClient.newHttpClient();

  @BeforeAll
  static void start() {
    context =
        ServiceApplication.start(
            App.class,
            "http-test",
            Map.of("server.port", "0", "superblock.security.profile", "devnet"));
    base =
        URI.create("http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port"));
  }

  @AfterAll
  static void stop() {
    context.close();
    client.close();
  }

  @Test
  void readsAndWritesTheProtocolsValues() throws Exception {
    var body = "{\"transactions\":[{\"chainId\":77777,\"rawTransactions\":[\"0x02ff\"]}]}";
    var response = post("application/json", body);
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body()).isEqualTo(body);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"transactions":[                                         | not JSON
          {"transactions":7}                                        | transactions
          {"transactions":[{"chainId":0,"rawTransactions":[]}]}     | chain ID must be positive
          {"transactions":[{"chainId":"1","rawTransactions":[]}]}   | whole number
          {"transactions":[{"chainId":1,"rawTransactions":["02"]}]} | transactions[0].rawTransactions[0]
          {"transactions":[{"chainId":1,"rawTransactions":["0xz"]}]}| not valid
          {"nonsense":1}                                            | nonsense
          {"transactions":[{"chainId":99999999999999999999}]}       | chainId
          """)
  void saysWhatIsWrongWithABody(String body, String words) throws Exception {
    var problem = problem(post("application/json", body), 400);
    assertThat(problem.get("type").asString()).isEqualTo("urn:superblock:problem:malformed-body");
    assertThat(problem.get("detail").asString())
        .contains(words)
        .doesNotContain("network.superblock", "java.", "Exception");
    assertThat(problem.get("instance").asString()).isEqualTo("/orders");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"to":"0xcA11bde05977b3631167028862bE2a173976CA12"} | to is not valid: the address has a wrong EIP-55
          {"amount":"1","amount":"2000"}                      | The field "amount" is given twice
          {"gas":90000.7}                                     | The field gas must be a whole number
          {"amount":1.2139101418836487e21}                    | The field amount must be a whole number
          {"gas":9223372036854775808}                         | The field gas is out of range
          {"gas":1} {"gas":2}                                 | The body
          """)
  void refusesABodyThatShowsItsOwnMistake(String body, String words) throws Exception {
    var request = request("/payments").header("content-type", "application/json");
    var response = send(request.POST(HttpRequest.BodyPublishers.ofString(body)).build());
    assertThat(problem(response, 400).get("detail").asString()).contains(words);
  }

  @Test
  void refusesABodyOverTheLimitBeforeReadingIt() throws Exception {
    var request = request("/orders").header("content-type", "application/json");
    var response = send(request.POST(ofByteArray(new byte[10 << 20])).build());
    assertThat(problem(response, 413).get("type").asString()).endsWith(":body-too-large");
  }

  @Test
  void aRefusalOfAJsonRpcRequestIsAJsonRpcErrorToo() throws Exception {
    var refusal =
        problem(send(request("/wallet/1").POST(ofByteArray(new byte[2 << 20])).build()), 413);

    assertThat(refusal.get("id").isNull()).isTrue();
    assertThat(refusal.at("/error/code").asInt()).isEqualTo(-32005);
    assertThat(refusal.at("/error/message").asString()).contains("limit of 1048576 bytes");
  }

  @Test
  void refusesABodyOverTheLimitThatDoesNotSayItsLength() throws Exception {
    var long_ =
        ("[\"" + "x".repeat(2 << 20) + "\"]").getBytes(java.nio.charset.StandardCharsets.UTF_8);
    var chunked =
        HttpRequest.BodyPublishers.ofInputStream(() -> new java.io.ByteArrayInputStream(long_));
    var request = request("/orders").header("content-type", "application/json").POST(chunked);
    assertThat(problem(send(request.build()), 413).get("type").asString())
        .endsWith(":body-too-large");
  }

  @Test
  void respondsToEveryFailureWithAProblem() throws Exception {
    assertThat(type(post("text/plain", "x"), 415)).isEqualTo("unsupported-media-type");
    assertThat(type(post("application/json", ""), 400)).isEqualTo("malformed-body");
    assertThat(type(get("/nothing"), 404)).isEqualTo("not-found");
    assertThat(type(get("/orders"), 405)).isEqualTo("method-not-allowed");
    assertThat(type(get("/chains/x"), 400)).isEqualTo("invalid-parameter");
    assertThat(type(get("/list?limit=0"), 400)).isEqualTo("invalid-parameter");
    assertThat(type(get("/list?cursor=!"), 400)).isEqualTo("invalid-parameter");
    assertThat(type(get("/away"), 503)).isEqualTo("unavailable");
  }

  @Test
  void hidesItsOwnFaultsBehindAReference() throws Exception {
    var response = get("/broken");
    assertThat(type(response, 500)).isEqualTo("internal");
    assertThat(response.body())
        .contains("reference")
        .doesNotContain("secret", "Exception", "\tat ");
  }

  @Test
  void describesTheProtocolsValuesAsTheyAreWritten() throws Exception {
    var schemas = json(get("/v3/api-docs")).at("/components/schemas");
    assertThat(schemas.get("Leg").findValuesAsString("$ref"))
        .containsExactly("#/components/schemas/ChainId", "#/components/schemas/Bytes");
    assertThat(schemas.at("/ChainId/type").asString()).isEqualTo("integer");
    assertThat(schemas.at("/Bytes/pattern").asString()).startsWith("^0x");
  }

  @Test
  void describesWhichFieldsMayBeAbsentOrNull() throws Exception {
    var schemas = json(get("/v3/api-docs")).at("/components/schemas");
    assertThat(schemas.at("/Note/required").toString()).isEqualTo("[\"final\"]");
    assertThat(schemas.at("/Note/properties/text").findValuesAsString("type"))
        .containsExactly("string", "null");
    assertThat(schemas.at("/Note/properties/count").findValuesAsString("type"))
        .containsExactly("integer", "null");
    assertThat(schemas.at("/IntegerPage/required").toString()).isEqualTo("[\"items\"]");
    assertThat(schemas.at("/IntegerPage/properties/next").findValuesAsString("type"))
        .containsExactly("string");
  }

  @Test
  void describesAnOptionalParameterAsNeverNull() throws Exception {
    var paths = json(get("/v3/api-docs")).get("paths");
    assertThat(List.of("/~1list/get/parameters/1", "/~1events/get/parameters/0"))
        .map(paths::at)
        .allSatisfy(parameter -> {
          assertThat(parameter.required("required").asBoolean()).isFalse();
          assertThat(parameter.at("/schema/type").toString()).isEqualTo("\"string\"");
        });
  }

  @Test
  void describesTheProblemsThatFollowFromAnOperationsForm() throws Exception {
    var paths = json(get("/v3/api-docs")).get("paths");
    assertThat(paths.at("/~1orders/post/responses").propertyNames())
        .contains("200", "400", "401", "413", "415", "429", "503")
        .doesNotContain("410");
    assertThat(paths.at("/~1events/get/responses").propertyNames())
        .contains("410")
        .doesNotContain("401", "415");
  }

  @Test
  void explainsARequestThatReachesNoController() throws Exception {
    assertThat(type(get("/chains/1;a"), 400)).isEqualTo("bad-request");
    assertThat(type(get("/chains/%00"), 400)).isEqualTo("bad-request");
    assertThat(problem(get("/chains/" + "1".repeat(5000)), 400).get("detail").asString())
        .contains("too long");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void logsNothingForARequestThatIsNeverFinished(CapturedOutput log) throws Exception {
    try (var socket = new Socket(base.getHost(), base.getPort())) {
      socket
          .getOutputStream()
          .write("GET / HTTP/1.1\r\nHost: x\r\n".getBytes(StandardCharsets.US_ASCII));
      socket.shutdownOutput();
      var _ = socket.getInputStream().readAllBytes();
    }
    assertThat(type(get("/chains/" + "1".repeat(5000)), 400)).isEqualTo("bad-request");

    assertThat(log.getAll()).doesNotContain("WARN");
  }

  @Test
  void refusesARepeatedParameter() throws Exception {
    assertThat(type(get("/api/v1/any?limit=1&limit=2"), 400)).isEqualTo("bad-request");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /list?limit=2&since=1 | The query parameter "since" is unknown. Use cursor, limit
          /list?Limit=2         | The query parameter "Limit" is unknown. Use cursor, limit
          /chains/1?chain       | The query parameter "chain" is unknown. This request takes none
          /events?from=1        | The query parameter "from" is unknown. This request takes none
          /note?limit=12        | The query parameter "limit" is unknown. This request takes none
          /api/v1/peers?limit=1 | The query parameter "limit" is unknown. This request takes none
          """)
  void refusesAnUnknownParameter(String path, String detail) throws Exception {
    var problem = problem(get(path), 400);

    assertThat(problem.get("type").asString()).endsWith(":invalid-parameter");
    assertThat(problem.get("detail").asString()).isEqualTo(detail);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/list?",
        "/api/v1/peers?limit=12",
        "/actuator/health/liveness?limit=12",
        "/actuator/metrics/jvm.memory.used?tag=area:heap",
        "/v3/api-docs/swagger-config?any=1"
      })
  void servesThePreviousConsoleTheActuatorAndSwagger(String path) throws Exception {
    assertThat(get(path).statusCode()).isEqualTo(200);
  }

  @Test
  void refusesANegativeCursor() throws Exception {
    assertThat(type(get("/list?cursor=" + Cursor.of(-1).text()), 400))
        .isEqualTo("invalid-parameter");
  }

  @Test
  void pagesByCursor() throws Exception {
    var first = json(get("/list?limit=2"));
    assertThat(first.get("items").toString()).isEqualTo("[1,2]");
    var second = json(get("/list?limit=2&cursor=" + first.get("next").asString()));
    assertThat(second.get("items").toString()).isEqualTo("[3,4]");
    var last = get("/list?limit=2&cursor=" + second.get("next").asString());
    assertThat(last.body()).isEqualTo("{\"items\":[5]}");
  }

  @Test
  void streamsWhatWasThenWhatComes() throws Exception {
    var api = context.getBean(Api.class);
    api.events.add(new StreamEvent<>(1, "made", "one"));
    api.events.add(new StreamEvent<>(2, "made", "two"));
    var request = request("/events").header("Last-Event-ID", "1").build();
    var response = client.send(request, BodyHandlers.ofLines());
    try (var lines = response.body()) {
      assertThat(response.headers().firstValue("X-Accel-Buffering")).contains("no");
      var each = lines.filter(line -> !line.isEmpty()).iterator();
      assertThat(List.of(each.next(), each.next()))
          .containsExactlyInAnyOrder(":connected", "retry:1000");
      assertThat(List.of(each.next(), each.next(), each.next()))
          .containsExactlyInAnyOrder("id:2", "event:made", "data: two");
      api.events.add(new StreamEvent<>(3, "made", "three"));
      api.news.signal();
      assertThat(List.of(each.next(), each.next(), each.next()))
          .containsExactlyInAnyOrder("id:3", "event:made", "data: three");
    }
    api.events.add(new StreamEvent<>(4, "made", "four"));
    api.events.add(new StreamEvent<>(5, "made", "five"));
    var gone = request("/events").header("Last-Event-ID", "1").build();
    assertThat(send(gone).body()).contains("events-gone");
  }

  private static String type(HttpResponse<String> response, int status) {
    return problem(response, status).get("type").asString().replace("urn:superblock:problem:", "");
  }

  private static JsonNode problem(HttpResponse<String> response, int status) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    assertThat(response.headers().firstValue("content-type")).contains("application/problem+json");
    return json(response);
  }

  private static JsonNode json(HttpResponse<String> response) {
    return JsonMapper.shared().readTree(response.body());
  }

  private static HttpResponse<String> post(String type, String body) throws Exception {
    return send(request("/orders").header("content-type", type).POST(ofString(body)).build());
  }

  private static HttpResponse<String> get(String path) throws Exception {
    return send(request(path).build());
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(base.resolve(path));
  }

  private static HttpResponse<String> send(HttpRequest request) throws Exception {
    return client.send(request, BodyHandlers.ofString());
  }
}
