package network.superblock.devnet.wallets;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import network.superblock.devnet.network.RollupClient;
import network.superblock.embedded.ethereum.Geth;

class WalletsOnGethTest extends WalletsTest {

  @Override
  RollupClient client() {
    assumeTrue(Geth.isInstalled(), "LEFT OUT: there is no geth");
    return RollupClient.GETH;
  }
}
