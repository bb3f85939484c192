package network.superblock.devnet.setup;

import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import network.superblock.contracts.L1Deployment;
import network.superblock.contracts.PublisherKey;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.RollupDeployment;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.ethereum.L1Control;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;

/** Deploys contracts and funds accounts on the chains. Idempotent across restarts. */
public final class ChainSetup {

  public static final L1Deployment ON_L1 = L1Deployment.by(Accounts.owner().address());
  public static final RollupDeployment ON_ROLLUPS = RollupDeployment.by(Accounts.owner().address());

  /** The EIP-2935 block hash history contract. The BLOCKHASH opcode does not need it. */
  private static final String BLOCK_HASH_HISTORY = "0x0000f90827f1c53a10cb7a02335b175320002935";

  /** Bytecode that does nothing: a single STOP opcode. */
  static final String STOP = "0x00";

  private ChainSetup() {}

  /** Deploys the registry and the settlement contract on L1, unless they exist already. */
  public static L1Deployment prepareL1(NodeClient l1, Hash32 genesisHash, NetworkId network) {
    if (!l1.codeAt(ON_L1.settlement()).isEmpty()) {
      return ON_L1;
    }
    Accounts.fundOnL1(l1);
    var creations = TransactionBatch.estimated(l1, Accounts.owner());
    ON_L1
        .creations(
            Accounts.owner().address(), Accounts.l1Publisher().address(), genesisHash, network)
        .forEach(creations::create);
    creations.mine();
    var keys = TransactionBatch.estimated(l1, Accounts.owner());
    for (var role : PublisherRole.values()) {
      keys.call(
          ON_L1.registry(),
          RegistryContract.addPublisherKey(new PublisherKey(role, Accounts.keyOf(role).address())));
    }
    keys.mine();
    return ON_L1;
  }

  /**
   * Adds the contracts and accounts to the genesis state of a rollup's anvil, in a devnet with this
   * many rollups.
   */
  public static RollupDeployment prepareRollup(NodeClient l2, Rollup rollup, int chains) {
    if (l2.height() == 0) {
      GenesisState.apply(GenesisState.of(rollup, chains), l2);
      // Disable EIP-2935: it would add up to 8,191 hashes to each of anvil's 128 saved states.
      l2.call("anvil_setCode", BLOCK_HASH_HISTORY, STOP);
    }
    return ON_ROLLUPS;
  }

  /** Deploys a rollup's contracts on anvil, and saves the state at once to survive a crash. */
  public static void prepareRollup(NodeClient l2, Rollup rollup, int chains, Path state) {
    if (l2.height() > 0) {
      return;
    }
    prepareRollup(l2, rollup, chains);
    GenesisState.save(l2, state);
  }

  /**
   * Registers new rollups on L1, updates changed URLs, and mines until the changes are final.
   *
   * @param verified the rollups whose blocks the block store must re-execute
   */
  public static void register(
      NodeClient l1, List<RegisteredRollup> rollups, Set<ChainId> verified) {
    var registered = new HashMap<ChainId, RegisteredRollup>();
    for (var rollup : l1.read(ON_L1.registry(), RegistryContract.rollups())) {
      registered.put(rollup.chain(), rollup);
    }
    var batch = TransactionBatch.estimated(l1, Accounts.owner());
    for (var rollup : rollups) {
      var known = registered.get(rollup.chain());
      if (known == null) {
        if (!verified.contains(rollup.chain())) {
          batch.call(ON_L1.registry(), RegistryContract.waiveVerification(rollup.chain(), true));
        }
        batch.call(ON_L1.registry(), RegistryContract.register(rollup));
      } else if (known.active() && !known.endpoint().equals(rollup.endpoint())) {
        batch.call(
            ON_L1.registry(), RegistryContract.setEndpoint(rollup.chain(), rollup.endpoint()));
      }
    }
    batch.mine();
    if (!batch.isEmpty()) {
      L1Control.of(l1).advance(2);
    }
  }

  /** Builds a rollup's registry entry. The network follows it from the block {@code anchor}. */
  public static RegisteredRollup registration(
      Rollup rollup, RollupKind kind, BlockRef anchor, URI endpoint) {
    return new RegisteredRollup(
        rollup.chain(),
        kind,
        Accounts.owner().address(),
        anchor,
        rollup.sequencer().address(),
        rollup.coordinator().address(),
        ON_ROLLUPS.mailbox(),
        endpoint.toString(),
        new Slot(1),
        true);
  }
}
