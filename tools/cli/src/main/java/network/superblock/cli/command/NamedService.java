package network.superblock.cli.command;

import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import network.superblock.api.ApiLimits;
import network.superblock.client.ActuatorApi;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.ChainId;

/** Wraps SDK calls to one service, so that errors name the service and suggest a fix. */
public final class NamedService {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Caps health and metrics responses, so a third-party sequencer cannot exhaust our memory. */
  private static final int MAX_ACTUATOR_RESPONSE = 1 << 20;

  private final String name;
  private final String option;
  private final boolean hasKey;
  private final SuperblockClient client;
  private final SuperblockClient longTimeoutClient;
  private final SuperblockClient actuator;

  /** Creates a client that reaches the service through the network's URL, without an API key. */
  public NamedService(String name, URI url) {
    this(name, url, Optional.empty(), "--url");
  }

  /**
   * Creates a client for a service at any URL.
   *
   * @param option the command-line option that supplied {@code url}, for error messages
   */
  public NamedService(String name, URI url, Optional<String> key, String option) {
    if (url.getHost() == null) {
      throw new RefusedException(option + " has no valid host name");
    }
    var open = new SuperblockClient(url).withTimeout(TIMEOUT);
    this.name = name;
    this.option = option;
    this.hasKey = key.isPresent();
    this.client = key.map(open::withApiKey).orElse(open);
    this.longTimeoutClient = client.withTimeout(ApiLimits.CALL_TIMEOUT);
    this.actuator = client.service(name).withMaxResponseBytes(MAX_ACTUATOR_RESPONSE);
  }

  public String name() {
    return name;
  }

  public URI url() {
    return client.url();
  }

  /**
   * Calls the service with a timeout of 10 s per request.
   *
   * @throws RefusedException if the service returns an error
   * @throws UnreachableException if there is no usable response
   */
  public <T> T call(Function<SuperblockClient, T> call) {
    return explained(() -> call.apply(client));
  }

  /** Calls the service's REST API with a longer timeout, 30 s per request. */
  public <T> T callWithLongTimeout(Function<SuperblockClient, T> call) {
    return explained(() -> call.apply(longTimeoutClient));
  }

  /** Calls the service's health or metrics endpoint, and names the service in any error. */
  public <T> T callActuator(Function<ActuatorApi, T> call) {
    return explained(() -> call.apply(actuator.actuator()));
  }

  /** Returns a clock that shows the time of a rollup's latest block, read through this URL. */
  public InstantSource clockOf(ChainId rollup) {
    return client.rollup(rollup)::time;
  }

  private <T> T explained(Supplier<T> call) {
    try {
      return call.get();
    } catch (ApiException failure) {
      throw switch (failure) {
        case ApiException.Refused e -> refusal(e);
        case ApiException.Unreachable _ ->
            new UnreachableException(
                "%s does not respond at %s. Start it, or correct the address (%s)"
                    .formatted(name, url(), option));
        case ApiException.BadResponse e ->
            new UnreachableException(
                "%s does not respond as this version expects (%s). Check %s"
                    .formatted(name, e.getMessage(), option));
      };
    }
  }

  private RuntimeException refusal(ApiException.Refused refused) {
    var problem = refused.problem();
    if (refused.is("service-unreachable")) {
      return new UnreachableException(Finding.printable(problem.detail()));
    }
    var why =
        problem.status() == 401 && !hasKey
            ? "give an API key with --api-key-file"
            : Finding.printable(problem.title() + ": " + problem.detail());
    return new RefusedException("%s returned %d: %s".formatted(name, problem.status(), why));
  }
}
