package network.superblock.acceptance.wallets;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import network.superblock.devnet.network.RollupClient;
import network.superblock.embedded.ethereum.Geth;
import org.junit.jupiter.api.Tag;

@Tag("nightly")
class WalletsOnGethIT extends WalletsIT {

  @Override
  RollupClient client() {
    assumeTrue(Geth.isInstalled(), "geth is missing: CONTRIBUTING.md says how to build it");
    return RollupClient.GETH;
  }
}
