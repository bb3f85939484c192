package network.superblock.blockstore;

import java.util.Optional;
import network.superblock.blockstore.execution.VerifyingClients;
import network.superblock.clients.l1.RegistryReader;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.block.BlockJudge;
import network.superblock.protocol.block.BlockValidation;
import network.superblock.protocol.block.BlockValidity;
import network.superblock.protocol.block.BoundXtsCheck;
import network.superblock.protocol.block.ChainRules;
import network.superblock.protocol.block.ExpectedBlock;
import network.superblock.protocol.block.MailboxCodeCheck;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.L2Block;
import network.superblock.service.binding.BindingCache;
import network.superblock.service.lifecycle.UnavailableException;
import org.springframework.stereotype.Component;

/** Makes the judge of a rollup's blocks from the settings and the registry. */
@Component
final class BlockJudgeFactory {

  private final RegistryReader registry;
  private final VerifyingClients clients;
  private final SlotSchedule schedule;
  private final BlockStoreProperties settings;
  private final BlockMetrics metrics;
  private final BindingCache bindings;

  BlockJudgeFactory(
      RegistryReader registry,
      VerifyingClients clients,
      SlotSchedule schedule,
      BlockStoreProperties settings,
      BlockMetrics metrics,
      NetworkId network) {
    this.bindings = new BindingCache(network);
    this.registry = registry;
    this.clients = clients;
    this.schedule = schedule;
    this.settings = settings;
    this.metrics = metrics;
  }

  BlockJudge of(ChainId chain) {
    // A waiver comes before the rollup's entry, so only a registry with that entry has both.
    var isRegistered = registered(chain).isPresent();
    var checkedBy = clients.isRequiredFor(chain) ? CheckedBy.VERIFYING_CLIENT : CheckedBy.EVIDENCE;
    return new BlockJudge(
        new ChainRules(
            isRegistered ? this::check : BlockJudgeFactory::postpone,
            checkedBy,
            settings.clockTolerance(),
            kindOf(chain)));
  }

  /**
   * The check of a block fails as long as the registry lacks its rollup, whatever kind this says.
   */
  private RollupKind kindOf(ChainId chain) {
    return registered(chain).map(RegisteredRollup::kind).orElse(RollupKind.OWN_CLOCK);
  }

  private BlockValidity check(ExpectedBlock expected, L2Block block) {
    var mailbox = registered(expected.chain()).orElseThrow().mailbox();
    var evidence =
        new MailboxCodeCheck(new BlockValidation(mailbox, schedule), mailbox, mailboxCode());
    var validation = new BoundXtsCheck(evidence, bindings.forMailbox(mailbox));
    return metrics.timed(() -> validation.check(expected, block));
  }

  private Optional<RegisteredRollup> registered(ChainId chain) {
    // The publisher may have read more of L1 than this service.
    if (registry.finalized().rollup(chain).isEmpty()) {
      registry.refresh();
    }
    return registry.finalized().rollup(chain);
  }

  private static BlockValidity postpone(ExpectedBlock expected, L2Block block) {
    throw new UnavailableException("L1 does not know chain " + expected.chain() + " yet");
  }

  private Hash32 mailboxCode() {
    return registry
        .finalized()
        .mailboxCode()
        .orElseThrow(() ->
            new IllegalStateException(
                "the mailbox's code is unknown, because superblock.l1.deployed-at lies after the"
                    + " block in which the registry was deployed"));
  }
}
