package network.superblock.preconfirmation.storage;

import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.ssz.UInt256;

/**
 * The last rollup block that L1 has confirmed.
 *
 * @param preconfirmation the hash of the block's preconfirmation, if known. The next block's
 *     preconfirmation must name this hash as its parent
 */
public record ConfirmedTip(UInt256 blockNumber, Optional<Hash32> preconfirmation) {

  public static ConfirmedTip at(long blockNumber) {
    return new ConfirmedTip(UInt256.of(blockNumber), Optional.empty());
  }
}
