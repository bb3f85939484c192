package network.superblock.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegisteredRollupTest {

  @ParameterizedTest
  @ValueSource(strings = {"", "not an address", "http:", "http:///rpc", "file:///etc/passwd"})
  void whateverElseIsRegisteredIsNoAddress(String text) {
    var anchor = new BlockRef(new BlockNumber(0), Hash32.ZERO);
    var none = Address.ZERO;
    var rollup =
        new RegisteredRollup(
            new ChainId(1),
            RollupKind.STANDALONE,
            none,
            anchor,
            none,
            none,
            none,
            text,
            new Slot(0),
            true);

    assertThat(rollup.httpEndpoint()).isEmpty();
  }
}
