package network.superblock.cli.command;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import network.superblock.api.ApiLimits;
import network.superblock.client.ActuatorApi;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;

/** Says which service a call of the SDK has failed at, and what the user can do about it. */
public final class NamedService {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Another team may run a sequencer, whose health and metrics must not fill our memory. */
  private static final int LARGEST_ACTUATOR_ANSWER = 1 << 20;

  private final String name;
  private final String option;
  private final boolean hasKey;
  private final SuperblockClient client;
  private final SuperblockClient patient;
  private final SuperblockClient actuator;

  /** Reaches a service behind the network's address, without an API key. */
  public NamedService(String name, URI url) {
    this(name, url, Optional.empty(), "--url");
  }

  /**
   * Reaches a service at any address.
   *
   * @param option the option that gave {@code url}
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
    this.patient = client.withTimeout(ApiLimits.CALL_TIMEOUT);
    this.actuator = client.service(name).withMaxAnswer(LARGEST_ACTUATOR_ANSWER);
  }

  public String name() {
    return name;
  }

  public URI url() {
    return client.url();
  }

  /**
   * Makes calls that may take 10 s each.
   *
   * @throws RefusedException with the problem that the service has answered
   * @throws UnreachableException if no usable answer comes
   */
  public <T> T ask(Function<SuperblockClient, T> call) {
    return explained(() -> call.apply(client));
  }

  /** Works like {@link #ask}, and gives each call 30 s. */
  public <T> T askPatiently(Function<SuperblockClient, T> call) {
    return explained(() -> call.apply(patient));
  }

  /** Works like {@link #ask}, for the service's health and meters behind the network's address. */
  public <T> T askActuator(Function<ActuatorApi, T> call) {
    return explained(() -> call.apply(actuator.actuator()));
  }

  private <T> T explained(Supplier<T> call) {
    try {
      return call.get();
    } catch (ApiException failure) {
      throw switch (failure) {
        case ApiException.Refused e -> refusal(e);
        case ApiException.Unreachable _ ->
            new UnreachableException(
                "%s does not answer at %s. Start it, or correct the address (%s)"
                    .formatted(name, url(), option));
        case ApiException.BadAnswer e ->
            new UnreachableException(
                "%s does not answer as this version expects (%s). Check %s"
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
    return new RefusedException("%s answers %d: %s".formatted(name, problem.status(), why));
  }
}
