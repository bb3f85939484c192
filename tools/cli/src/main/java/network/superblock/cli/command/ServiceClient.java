package network.superblock.cli.command;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A service's REST interface. Blocks.
 *
 * @param key the API key to show; none when empty
 * @param option the option that gives {@code at}, for an error
 */
public record ServiceClient(String name, URI at, Optional<String> key, String option) {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The queue may take 20 s to prepare an xT. */
  private static final Duration POST_TIMEOUT = Duration.ofSeconds(30);

  /** Another team may run a sequencer, whose health and metrics must not fill our memory. */
  private static final long LARGEST_ACTUATOR_ANSWER = 1 << 20;

  public ServiceClient(String name, URI at, Optional<String> key) {
    this(name, at, key, "--url");
  }

  public ServiceClient(String name, URI at) {
    this(name, at, Optional.empty());
  }

  /**
   * Returns the body of a successful response.
   *
   * @throws RefusedException with the problem's detail otherwise
   * @throws UnreachableException if nobody answers
   */
  public JsonNode get(String path) {
    return required(request(path).GET().build());
  }

  /** Works like {@link #get}, but is empty if the service has no such path. */
  public Optional<JsonNode> find(String path) {
    var answer = send(request(path).GET().build());
    return answer.status() == 404 ? Optional.empty() : Optional.of(bodyOf(answer));
  }

  public JsonNode post(String path, JsonNode body) {
    var publisher = BodyPublishers.ofString(body.toString());
    return required(
        request(path)
            .timeout(POST_TIMEOUT)
            .header("Content-Type", "application/json")
            .POST(publisher)
            .build());
  }

  public JsonNode post(String path) {
    return required(request(path).POST(BodyPublishers.noBody()).build());
  }

  @Override
  public String toString() {
    return name + " " + at;
  }

  private HttpRequest.Builder request(String path) {
    // All services have the same actuator paths, so the console needs the service's name.
    var routed = path.startsWith("/actuator/") ? "/services/" + name + path : path;

    var request = HttpRequest.newBuilder(at.resolve(routed)).timeout(TIMEOUT);
    key.ifPresent(shown -> request.header("Authorization", "Bearer " + shown));
    return request;
  }

  private record Answer(int status, JsonNode body) {}

  private JsonNode required(HttpRequest request) {
    return bodyOf(send(request));
  }

  private JsonNode bodyOf(Answer answer) {
    var body = answer.body();
    if (answer.status() < 300) {
      return body;
    }
    if (body.path("type").asString("").endsWith(":service-unreachable")) {
      throw new UnreachableException(body.path("detail").asString(""));
    }
    var why =
        answer.status() == 401 && key.isEmpty()
            ? "give an API key with --api-key-file"
            : problem(body);
    throw new RefusedException("%s answers %d: %s".formatted(name, answer.status(), why));
  }

  private Answer send(HttpRequest request) {
    var body =
        request.uri().getPath().contains("/actuator/")
            ? BodyHandlers.limiting(BodyHandlers.ofString(), LARGEST_ACTUATOR_ANSWER)
            : BodyHandlers.ofString();
    var http = HttpClient.newHttpClient();
    try {
      // The request's own timeout ends when the headers come, and a body can trickle for ever.
      var limit = request.timeout().orElseThrow();
      var response = http.sendAsync(request, body).get(limit.toMillis(), TimeUnit.MILLISECONDS);
      return new Answer(response.statusCode(), JsonMapper.shared().readTree(response.body()));
    } catch (JacksonException e) {
      throw new UnreachableException(
          "%s at %s does not answer in JSON. Check the address".formatted(name, at));
    } catch (ExecutionException | TimeoutException e) {
      throw new UnreachableException(
          "%s does not answer at %s. Start it, or correct the address (%s)"
              .formatted(name, at, option));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    } finally {
      http.shutdownNow();
    }
  }

  private static String reasonOf(JsonNode health) {
    var isUp = health.path("status").asString("").equals("UP");
    return isUp ? "" : health.at("/details/reason").asString("");
  }

  private static String problem(JsonNode body) {
    if (!reasonOf(body).isEmpty()) {
      return reasonOf(body);
    }
    var reasons =
        body.path("components").properties().stream()
            .filter(part -> !reasonOf(part.getValue()).isEmpty())
            .map(part -> part.getKey() + ": " + reasonOf(part.getValue()))
            .toList();
    if (!reasons.isEmpty()) {
      return String.join("; ", reasons);
    }
    var title = body.path("title").asString("");
    var detail = body.path("detail").asString("");
    if (title.isEmpty()) {
      return body.isEmpty() ? "it gave no reason. Check the address" : body.toString();
    }
    return detail.isEmpty() ? title : title + ": " + detail;
  }
}
