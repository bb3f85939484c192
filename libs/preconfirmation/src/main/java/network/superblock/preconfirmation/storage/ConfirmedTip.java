package network.superblock.preconfirmation.storage;

import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.ssz.UInt256;

/**
 * The last block that L1 has confirmed.
 *
 * @param preconfirmation the hash of its preconfirmation, if known; its child must reference it
 */
public record ConfirmedTip(UInt256 blockNumber, Optional<Hash32> preconfirmation) {

  public static ConfirmedTip at(long blockNumber) {
    return new ConfirmedTip(UInt256.of(blockNumber), Optional.empty());
  }
}
