package network.superblock.service.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.superblock.service.lifecycle.ServiceApplication;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@Timeout(60)
class CorsTest {

  private static final String CONSOLE = "http://127.0.0.1:8099";
  private static final String ALLOWED = "access-control-allow-origin";

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import(Api.class)
  static class App {}

  @RestController
  static class Api {

    @RequestMapping({"/", "/hello", "/api/hello", "/api/v1/**"})
    String hello() {
      return "hello";
    }
  }

  @Test
  void letsTheNamedPageReadResponsesAndRefusalsAndNoOther() throws Exception {
    var settings =
        Map.of(
            "server.port",
            "0",
            "superblock.security.profile",
            "devnet",
            "superblock.cors.allowed-origins",
            CONSOLE);
    try (var context = ServiceApplication.start(App.class, "cors", settings);
        var client = HttpClient.newHttpClient()) {
      var base = base(context.getEnvironment().getRequiredProperty("local.server.port"));
      var hello = get(client, base.resolve("/hello"), CONSOLE);
      assertThat(hello.statusCode()).isEqualTo(200);
      assertThat(hello.headers().firstValue(ALLOWED)).contains(CONSOLE);
      var missing = get(client, base.resolve("/nothing"), CONSOLE);
      assertThat(missing.statusCode()).isEqualTo(404);
      assertThat(missing.headers().firstValue(ALLOWED)).contains(CONSOLE);

      var stranger = get(client, base.resolve("/hello"), "https://elsewhere.example");
      assertThat(stranger.statusCode()).isEqualTo(403);
      assertThat(stranger.headers().firstValue(ALLOWED)).isEmpty();
      assertThat(stranger.headers().firstValue("Content-Type"))
          .contains("application/problem+json");
      assertThat(stranger.body())
          .contains("problem:origin-not-allowed", "superblock.cors.allowed-origins");
    }
  }

  @Test
  void allowsAPreflightForAPostOfJson() throws Exception {
    var settings =
        Map.of(
            "server.port",
            "0",
            "superblock.security.profile",
            "devnet",
            "superblock.cors.allowed-origins",
            CONSOLE);
    try (var context = ServiceApplication.start(App.class, "cors", settings);
        var client = HttpClient.newHttpClient()) {
      var base = base(context.getEnvironment().getRequiredProperty("local.server.port"));
      var preflight =
          HttpRequest.newBuilder(base.resolve("/hello"))
              .header("Origin", CONSOLE)
              .header("Access-Control-Request-Method", "POST")
              .header("Access-Control-Request-Headers", "content-type,last-event-id")
              .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
              .build();
      var response = client.send(preflight, BodyHandlers.ofString());
      assertThat(response.statusCode()).isEqualTo(200);
      assertThat(response.headers().firstValue("access-control-allow-methods").orElse(""))
          .contains("POST");
      assertThat(response.headers().firstValue("access-control-allow-headers").orElse(""))
          .containsIgnoringCase("content-type");
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 200", "false, 403"})
  void anyPageMayReadSubmitAndUseJsonRpcUnlessTheOperatorForbidsIt(boolean anyOrigin, int status)
      throws Exception {
    var settings =
        new HashMap<>(Map.of("server.port", "0", "superblock.security.profile", "devnet"));
    if (!anyOrigin) {
      settings.put("superblock.cors.any-origin", "false");
    }
    try (var context = ServiceApplication.start(App.class, "cors", settings);
        var client = HttpClient.newHttpClient()) {
      var base = base(context.getEnvironment().getRequiredProperty("local.server.port"));
      var read = get(client, base.resolve("/api/hello"), "https://app.example");
      assertThat(read.statusCode()).isEqualTo(status);
      assertThat(read.headers().firstValue(ALLOWED).isPresent()).isEqualTo(anyOrigin);
      assertThat(postAsWallet(client, base.resolve("/"))).isEqualTo(status);
      assertThat(postAsWallet(client, base.resolve("/api/hello"))).isEqualTo(403);

      for (var path : List.of("", "/prepare", "/simulate", "/0x01/cancellation")) {
        var uri = base.resolve("/api/v1/xts" + path);
        assertThat(preflight(client, uri, "POST", "content-type")).as(path).isEqualTo(status);
        assertThat(postAsWallet(client, uri)).as(path).isEqualTo(status);
        assertThat(preflight(client, uri, "POST", "content-type,authorization")).isEqualTo(403);
      }
      var xt = base.resolve("/api/v1/xts/0x01");
      assertThat(preflight(client, xt, "GET", "last-event-id")).isEqualTo(status);
      assertThat(preflight(client, xt, "DELETE", "content-type")).isEqualTo(403);
      assertThat(postAsWallet(client, base.resolve("/api/v1/admission/pause"))).isEqualTo(403);
    }
  }

  private static int preflight(HttpClient client, URI uri, String method, String headers)
      throws Exception {
    var request =
        HttpRequest.newBuilder(uri)
            .header("Origin", "https://app.example")
            .header("Access-Control-Request-Method", method)
            .header("Access-Control-Request-Headers", headers)
            .method("OPTIONS", HttpRequest.BodyPublishers.noBody());
    return client.send(request.build(), BodyHandlers.discarding()).statusCode();
  }

  private static int postAsWallet(HttpClient client, URI uri) throws Exception {
    var request =
        HttpRequest.newBuilder(uri)
            .header("Origin", "chrome-extension://wallet")
            .POST(HttpRequest.BodyPublishers.noBody());
    return client.send(request.build(), BodyHandlers.discarding()).statusCode();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "*",
        "console.example",
        "https://a.example/",
        "https://a.example/x",
        "file:///x",
        "https://user@a.example",
        "null",
        "https://*.example",
        ""
      })
  void refusesWhatIsNoOrigin(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new CorsProperties(List.of(text), true))
        .withMessageContaining("superblock.cors.allowed-origins");
  }

  private static URI base(String port) {
    return URI.create("http://127.0.0.1:" + port);
  }

  private static HttpResponse<String> get(HttpClient client, URI uri, String origin)
      throws Exception {
    return client.send(
        HttpRequest.newBuilder(uri).header("Origin", origin).build(), BodyHandlers.ofString());
  }
}
