package network.superblock.sequencer.domain.api;

import java.util.Set;
import network.superblock.ethereum.Bytes;

/**
 * Describes the block that the execution client built from its mempool alone.
 *
 * @param holdsCoordinatorCall whether the coordinator signed any transaction or EIP-7702
 *     authorization in the block
 * @param flagged the block's raw transactions; those that cannot belong to an xT may be omitted
 */
public record ClientsBlock(boolean holdsCoordinatorCall, Set<Bytes> flagged) {

  /** A block without any xT-related transaction. */
  public static final ClientsBlock PLAIN = new ClientsBlock(false, Set.of());

  public ClientsBlock {
    flagged = Set.copyOf(flagged);
  }

  /** Returns whether the block contains neither a coordinator call nor any of these legs. */
  public boolean isFreeOf(Set<Bytes> legs) {
    return !holdsCoordinatorCall && legs.stream().noneMatch(flagged::contains);
  }
}
