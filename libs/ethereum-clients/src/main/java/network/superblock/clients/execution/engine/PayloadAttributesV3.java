package network.superblock.clients.execution.engine;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.block.BlockAttributes;

/**
 * The parameters for building a block, apart from its parent and its transactions.
 *
 * @param timestamp in seconds since the epoch
 */
public record PayloadAttributesV3(
    long timestamp,
    Hash32 prevRandao,
    Address suggestedFeeRecipient,
    List<WithdrawalV1> withdrawals,
    Hash32 parentBeaconBlockRoot) {

  public PayloadAttributesV3 {
    withdrawals = List.copyOf(withdrawals);
  }

  /**
   * Converts our block parameters to Engine API payload attributes. A rollup has no beacon chain,
   * so there are no withdrawals and the beacon root is zero.
   */
  public static PayloadAttributesV3 of(BlockAttributes attributes) {
    return new PayloadAttributesV3(
        attributes.timestamp().getEpochSecond(),
        attributes.randomness(),
        attributes.feeRecipient(),
        List.of(),
        Hash32.ZERO);
  }
}
