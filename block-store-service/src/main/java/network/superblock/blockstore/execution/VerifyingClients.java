package network.superblock.blockstore.execution;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.superblock.api.block.VerifyingClientReport;
import network.superblock.api.block.VerifyingClientReport.State;
import network.superblock.blockstore.BlockStoreProperties;
import network.superblock.blockstore.domain.ChainInput;
import network.superblock.blockstore.postgres.BlockArchive;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.clients.execution.geth.GethClient;
import network.superblock.clients.jsonrpc.CallGuardFactory;
import network.superblock.clients.l1.RegistryReader;
import network.superblock.clients.l1.RegistryView;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.ethereum.ChainId;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.message.L2Block;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** Holds the verifying clients: execution clients that re-execute the sequencers' blocks. */
@Component
public final class VerifyingClients implements HealthIndicator, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(VerifyingClients.class);

  private static final long MAX_RESPONSE_BYTES = 1 << 20;
  private static final String MISSING =
      "the registry demands a verifying client, so no block is accepted: add one to"
          + " block-store.verifying-clients, or waive it with rollup admit --unverified;"
          + " then restart the service";

  private final SortedMap<ChainId, VerifyingClient> clients = new TreeMap<>();
  private final RegistryReader registry;
  private final MeterRegistry meters;
  private final Set<ChainId> missing = new ConcurrentSkipListSet<>();

  VerifyingClients(
      BlockStoreProperties settings,
      BlockArchive archive,
      RegistryReader registry,
      CallGuardFactory guards,
      InstantSource clock,
      MeterRegistry meters) {
    settings
        .verifyingClients()
        .forEach((id, client) -> {
          var chain = new ChainId(id);
          var guard = guards.create("verifying-" + chain);
          var token = EngineToken.of(client.jwtSecretFile(), clock);
          var engine =
              new JsonRpcClient(
                  client.engine(), client.timeout(), MAX_RESPONSE_BYTES, guard, token);
          clients.put(
              chain, new VerifyingClient(chain, new GethClient(engine, engine, chain), archive));
        });
    this.registry = registry;
    this.meters = meters;
    clients.forEach((chain, client) -> measure(chain, () -> client.failure().isPresent() ? 1 : 0));
    log.info(
        "verifying clients of {}: for other rollups, the sequencer's state roots are trusted",
        clients.keySet());
  }

  /** Returns true if the rollup has a verifying client, or the registry requires one. */
  public boolean isRequiredFor(ChainId chain) {
    return clients.containsKey(chain) || registry.finalized().mustBeVerified(chain);
  }

  /**
   * Executes a block on its rollup's verifying execution client, and invokes the callback on
   * another thread. Retries while the client is down or syncing. Never invokes the callback if the
   * rollup requires such a client and none is configured.
   */
  public void execute(L2Block block, Consumer<ChainInput> callback) {
    var client = clients.get(block.chain());
    if (client != null) {
      client.execute(block, callback);
    } else if (missing.add(block.chain())) {
      log.error("chain {}: {}", block.chain(), MISSING);
      measure(block.chain(), () -> 1);
    }
  }

  /** Makes an accepted block the execution client's head, once earlier calls have finished. */
  public void adopt(L2Block block) {
    Objects.requireNonNull(clients.get(block.chain())).adopt(block);
  }

  /**
   * Reports each verifying client's state. Health is always UP, because one client's outage does
   * not affect other rollups.
   */
  @Override
  public Health health() {
    var registered = registered();
    var chains = new TreeSet<>(clients.keySet());
    registered.stream()
        .flatMap(view -> view.rollups().values().stream())
        .filter(RegisteredRollup::active)
        .forEach(rollup -> chains.add(rollup.chain()));
    var rollups = new LinkedHashMap<String, VerifyingClientReport>();
    for (var chain : chains) {
      var required = registered.map(view -> view.mustBeVerified(chain)).orElse(true);
      rollups.put(chain.toString(), report(chain, required));
    }
    return Health.up().withDetail(VerifyingClientReport.DETAIL, rollups).build();
  }

  @Override
  public void close() {
    clients.values().forEach(VerifyingClient::close);
  }

  private VerifyingClientReport report(ChainId chain, boolean required) {
    var client = clients.get(chain);
    if (client == null) {
      return new VerifyingClientReport(required, State.NOT_CONFIGURED, required ? MISSING : "");
    }
    var remedy = ". No block is accepted until the client works: read its log";
    return client
        .failure()
        .map(failure -> new VerifyingClientReport(required, State.FAILING, failure + remedy))
        .orElseGet(() ->
            new VerifyingClientReport(
                required, client.hasResponded() ? State.WORKING : State.NOT_CALLED, ""));
  }

  private Optional<RegistryView> registered() {
    try {
      return Optional.of(registry.finalized());
    } catch (UnavailableException _) {
      return Optional.empty();
    }
  }

  private void measure(ChainId chain, Supplier<Number> unresponsive) {
    Gauge.builder("superblock.verifying.client.unresponsive", unresponsive)
        .description("1 while the client gives no verdict, so that no block is accepted")
        .tag("chain", chain.toString())
        .register(meters);
  }
}
