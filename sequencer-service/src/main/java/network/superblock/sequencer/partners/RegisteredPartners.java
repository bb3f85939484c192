package network.superblock.sequencer.partners;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.clients.l1.RegistryReader;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.ethereum.ChainId;
import network.superblock.service.lifecycle.UnavailableException;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/** Finds partners in the copy of the registry that is in memory, so it needs no L1 node. */
@Component
@ConditionalOnProperty("superblock.l1.url")
final class RegisteredPartners implements PartnerEndpoints {

  private final RegistryReader registry;

  RegisteredPartners(RegistryReader registry) {
    this.registry = registry;
  }

  @Override
  public Optional<URI> endpointOf(ChainId chain) {
    return rollups()
        .filter(it -> it.chain().equals(chain))
        .findFirst()
        .flatMap(RegisteredRollup::httpEndpoint);
  }

  @Override
  public List<ChainId> active() {
    return rollups().filter(RegisteredRollup::active).map(RegisteredRollup::chain).toList();
  }

  private Stream<RegisteredRollup> rollups() {
    try {
      return registry.finalized().rollups().values().stream();
    } catch (UnavailableException _) {
      return Stream.empty();
    }
  }
}
