package network.superblock.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import org.junit.jupiter.api.Test;

class ExternalCodeTest {

  @Test
  void permit2sInitCodeLeadsToItsUsualAddress() {
    assertThat(Create2Deployer.addressOf(Permit2.SALT, Permit2.creation()))
        .isEqualTo(Permit2.ADDRESS);
  }

  @Test
  void multicall3HasTheCodeThatItHasOnEthereum() {
    assertThat(Keccak256.hash(Multicall3.code()))
        .isEqualTo(
            Hash32.fromHex("0xd5c15df687b16f2ff992fc8d767b4216323184a2bbc6ee2f9c398c318e770891"));
  }
}
