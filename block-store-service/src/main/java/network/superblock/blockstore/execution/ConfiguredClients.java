package network.superblock.blockstore.execution;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.superblock.blockstore.VerifyingClients;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.block.ChainInput;
import network.superblock.protocol.message.L2Block;
import network.superblock.runtime.l1.RegistryReader;
import network.superblock.runtime.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** The verifying clients that the settings name. */
final class ConfiguredClients implements VerifyingClients, HealthIndicator, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ConfiguredClients.class);

  private static final String MISSING =
      "the registry demands a verifying client, so no block is accepted: add one to"
          + " block-store.verifying-clients, or lift the demand; then restart the service";

  private final SortedMap<ChainId, VerifyingClient> clients;
  private final RegistryReader registry;
  private final MeterRegistry meters;
  private final Set<ChainId> missing = new ConcurrentSkipListSet<>();

  ConfiguredClients(
      SortedMap<ChainId, VerifyingClient> clients, RegistryReader registry, MeterRegistry meters) {
    this.clients = clients;
    this.registry = registry;
    this.meters = meters;
    clients.forEach((chain, client) -> measure(chain, () -> client.trouble().isPresent() ? 1 : 0));
    log.info(
        "verifying clients of {}: every other rollup's state is what its sequencer says",
        clients.keySet());
  }

  @Override
  public boolean isRequiredFor(ChainId chain) {
    return clients.containsKey(chain) || registry.finalized().mustBeVerified().contains(chain);
  }

  @Override
  public void execute(L2Block block, Consumer<ChainInput> answer) {
    var client = clients.get(block.chain());
    if (client != null) client.execute(block, answer);
    else if (missing.add(block.chain())) {
      log.error("chain {}: {}", block.chain(), MISSING);
      measure(block.chain(), () -> 1);
    }
  }

  @Override
  public void adopt(L2Block block) {
    Objects.requireNonNull(clients.get(block.chain())).adopt(block);
  }

  /** Up in any case: without clients the store works, though its verdicts are worth less. */
  @Override
  public Health health() {
    var health = Health.up();
    clients.forEach(
        (chain, client) -> health.withDetail(chain.toString(), client.trouble().orElse("answers")));
    missing.forEach(chain -> health.withDetail(chain.toString(), MISSING));
    return health.withDetail("without a verifying client", unverified()).build();
  }

  @Override
  public void close() {
    clients.values().forEach(VerifyingClient::close);
  }

  private List<Long> unverified() {
    try {
      return registry.finalized().rollups().keySet().stream()
          .filter(chain -> !clients.containsKey(chain))
          .map(ChainId::value)
          .toList();
    } catch (UnavailableException _) {
      return List.of();
    }
  }

  private void measure(ChainId chain, Supplier<Number> silent) {
    Gauge.builder("superblock.verifying.client.silent", silent)
        .description("1 while the client gives no verdict, so that no block is accepted")
        .tag("chain", chain.toString())
        .register(meters);
  }
}
