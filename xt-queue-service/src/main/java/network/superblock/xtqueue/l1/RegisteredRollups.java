package network.superblock.xtqueue.l1;

import java.net.URI;
import java.time.InstantSource;
import java.util.Optional;
import network.superblock.clients.l1.RegistryReader;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.SlotSchedule;
import network.superblock.xtqueue.RollupDirectory;
import network.superblock.xtqueue.RollupDirectory.Registration;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.SequencerEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/** Looks up rollups in the registry, as of the last finalized L1 block. */
@Component
@ConditionalOnProperty("superblock.l1.url")
final class RegisteredRollups implements RollupDirectory, RollupMailboxes, SequencerEndpoints {

  private final RegistryReader registry;
  private final SlotSchedule schedule;
  private final InstantSource clock;

  RegisteredRollups(RegistryReader registry, SlotSchedule schedule, InstantSource clock) {
    this.registry = registry;
    this.schedule = schedule;
    this.clock = clock;
  }

  @Override
  public Registration registrationOf(ChainId chain) {
    var view = registry.finalized();
    if (view.rollup(chain).isEmpty()) {
      return Registration.UNKNOWN;
    }
    var slot = schedule.slotAt(clock.instant());
    return view.activeIn(slot).containsKey(chain) ? Registration.ACTIVE : Registration.INACTIVE;
  }

  @Override
  public Optional<Address> mailboxOf(ChainId chain) {
    return registry.finalized().rollup(chain).map(RegisteredRollup::mailbox);
  }

  @Override
  public Optional<URI> endpointOf(ChainId chain) {
    return registry.finalized().rollup(chain).flatMap(RegisteredRollup::httpEndpoint);
  }
}
