package network.superblock.sequencer.domain.api;

import java.util.Set;
import network.superblock.ethereum.Bytes;

/**
 * Describes the block that the client has built from its mempool alone.
 *
 * @param holdsCoordinatorCall whether the coordinator has signed one of its transactions, or an
 *     authorization in one
 * @param suspects its signed transactions, or at least all that may belong to a leg
 */
public record ClientsBlock(boolean holdsCoordinatorCall, Set<Bytes> suspects) {

  /** The block has nothing to do with xTs. */
  public static final ClientsBlock PLAIN = new ClientsBlock(false, Set.of());

  public ClientsBlock {
    suspects = Set.copyOf(suspects);
  }

  /** Says whether the block holds neither a call of the coordinator nor one of these legs. */
  public boolean isFreeOf(Set<Bytes> legs) {
    return !holdsCoordinatorCall && legs.stream().noneMatch(suspects::contains);
  }
}
