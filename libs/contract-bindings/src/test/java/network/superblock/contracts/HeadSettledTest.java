package network.superblock.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.block.ContractLog;
import org.junit.jupiter.api.Test;

class HeadSettledTest {

  @Test
  void readsAHeadWhoseNumberNoChainCanReach() {
    var event = ContractArtifact.SETTLEMENT.topic("HeadSettled");
    var hash = AbiWord.of(7);
    var data =
        Bytes.fromHex("00".repeat(24) + "ff".repeat(8))
            .concat(hash.bytes())
            .concat(Bytes.fromHex("00".repeat(64)));
    var log = new ContractLog(Address.ZERO, List.of(event, AbiWord.of(1), AbiWord.of(2)), data);

    assertThat(HeadSettled.of(log).map(HeadSettled::block))
        .contains(new BlockRef(new BlockNumber(Long.MAX_VALUE), hash));
  }
}
