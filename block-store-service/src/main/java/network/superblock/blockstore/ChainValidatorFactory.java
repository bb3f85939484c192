package network.superblock.blockstore;

import java.util.Optional;
import network.superblock.blockstore.domain.ChainRules;
import network.superblock.blockstore.domain.ChainValidator;
import network.superblock.blockstore.domain.validation.BlockCheck;
import network.superblock.blockstore.domain.validation.BlockValidation;
import network.superblock.blockstore.domain.validation.BlockValidity;
import network.superblock.blockstore.domain.validation.BoundXtsCheck;
import network.superblock.blockstore.domain.validation.ExpectedBlock;
import network.superblock.blockstore.domain.validation.L1DepthCheck;
import network.superblock.blockstore.domain.validation.MailboxCodeCheck;
import network.superblock.blockstore.execution.VerifyingClients;
import network.superblock.clients.l1.RegistryReader;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.L2Block;
import network.superblock.service.binding.BindingCache;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.settings.NetworkProperties;
import org.springframework.stereotype.Component;

/** Creates each rollup's block validator from the settings and the registry. */
@Component
final class ChainValidatorFactory {

  private final RegistryReader registry;
  private final VerifyingClients clients;
  private final NetworkProperties network;
  private final BlockStoreProperties settings;
  private final BlockMetrics metrics;
  private final BindingCache bindings;

  ChainValidatorFactory(
      RegistryReader registry,
      VerifyingClients clients,
      NetworkProperties network,
      BlockStoreProperties settings,
      BlockMetrics metrics,
      NetworkId id) {
    this.bindings = new BindingCache(id);
    this.registry = registry;
    this.clients = clients;
    this.network = network;
    this.settings = settings;
    this.metrics = metrics;
  }

  ChainValidator of(ChainId chain) {
    // Keep this order of the two registry reads. A rollup's exemption from re-execution is recorded
    // before its registration, so reading the registration first never misses the exemption.
    var isRegistered = registered(chain).isPresent();
    var checkedBy = clients.isRequiredFor(chain) ? CheckedBy.VERIFYING_CLIENT : CheckedBy.EVIDENCE;
    return new ChainValidator(
        new ChainRules(
            isRegistered ? new RegisteredCheck() : ChainValidatorFactory::postpone,
            checkedBy,
            settings.clockTolerance(),
            kindOf(chain)));
  }

  /**
   * Returns whether the rollup is standalone or OP Stack. The default for an unregistered rollup is
   * harmless, because none of its blocks can be accepted.
   */
  private RollupKind kindOf(ChainId chain) {
    return registered(chain).map(RegisteredRollup::kind).orElse(RollupKind.STANDALONE);
  }

  /** Validates each block with the mailbox address and code hash from the L1 registry. */
  private final class RegisteredCheck implements BlockCheck {

    @Override
    public BlockValidity check(ExpectedBlock expected, L2Block block) {
      var check = checkOf(expected.chain());
      return metrics.timed(() -> check.check(expected, block));
    }

    @Override
    public BlockValidity checkWithoutXts(ExpectedBlock expected, L2Block block) {
      return checkOf(expected.chain()).checkWithoutXts(expected, block);
    }

    private BlockCheck checkOf(ChainId chain) {
      var mailbox = registered(chain).orElseThrow().mailbox();
      var evidence =
          new MailboxCodeCheck(
              new BlockValidation(mailbox, network.schedule()),
              mailbox,
              registry.finalized().mailboxCode().orElseThrow());
      return new BoundXtsCheck(
          new L1DepthCheck(evidence, network.minL1Depth()),
          bindings.forRollup(mailbox, CallRouterContract.address(mailbox)));
    }
  }

  private Optional<RegisteredRollup> registered(ChainId chain) {
    // Refresh the cached L1 registry if it lacks this rollup, which may have just registered.
    if (registry.finalized().rollup(chain).isEmpty()) {
      registry.refresh();
    }
    return registry.finalized().rollup(chain);
  }

  private static BlockValidity postpone(ExpectedBlock expected, L2Block block) {
    throw new UnavailableException("L1 does not know chain " + expected.chain() + " yet");
  }
}
