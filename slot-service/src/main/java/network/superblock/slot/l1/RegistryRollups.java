package network.superblock.slot.l1;

import java.util.Optional;
import java.util.TreeMap;
import network.superblock.clients.l1.RegistryReader;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Slot;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.slot.domain.ActiveRollupSource;
import network.superblock.slot.domain.ActiveRollups;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/** Finds the active rollups in the registry at the last finalized L1 block. */
@Component
@ConditionalOnProperty("superblock.l1.url")
final class RegistryRollups implements ActiveRollupSource {

  private final RegistryReader registry;

  public RegistryRollups(RegistryReader registry) {
    this.registry = registry;
  }

  @Override
  public Optional<ActiveRollups> activeIn(Slot slot) {
    try {
      var view = registry.finalized();
      var anchors = new TreeMap<ChainId, BlockRef>();
      view.activeIn(slot).forEach((chain, rollup) -> anchors.put(chain, rollup.anchor()));
      return Optional.of(new ActiveRollups(view.at(), anchors));
    } catch (UnavailableException _) {
      // No slot starts until the L1 registry can be read. A health check reports the outage.
      return Optional.empty();
    }
  }
}
