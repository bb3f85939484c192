package network.superblock.api.superblock;

import com.fasterxml.jackson.annotation.JsonInclude;
import network.superblock.ethereum.Address;
import network.superblock.protocol.SuperblockNumber;
import org.jspecify.annotations.Nullable;

/**
 * Says how publishing to L1 goes.
 *
 * @param contract the settlement contract on L1
 */
public record SettlementReport(
    Address contract, PublishingState status, PublishingFacts publishing) {

  /** The state of publishing, as the answering replica sees it. */
  public enum PublishingState {
    /** This replica does not lead, or has not looked at L1 yet. */
    STARTING,
    /** Everything that can be published is on its way. */
    WORKING,
    /** A settlement rollback is not final yet, so nothing is published. */
    HELD,
    /** L1 holds superblocks that were not read from the slot topic yet. */
    BEHIND,
    /** L1 does not take the next superblock now. */
    STUCK,
    /** Publishing has stopped until an operator acts. */
    HALTED,
    /** L1 or the database does not answer. */
    AWAY
  }

  /**
   * The facts of a state. Each is present only in the states that are named here.
   *
   * @param published WORKING: the highest superblock on L1
   * @param missing WORKING: how many superblocks L1 lacks
   * @param rollBack HELD: the ordinal of the rollback
   * @param unknown BEHIND: a superblock that only L1 has
   * @param next STUCK: the superblock that L1 does not take
   * @param at HALTED: the superblock that has failed a check
   * @param lastValid HALTED: the superblock to roll back to
   * @param reason STUCK, HALTED and AWAY: the cause, for people
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record PublishingFacts(
      @Nullable SuperblockNumber published,
      @Nullable Integer missing,
      @Nullable Long rollBack,
      @Nullable SuperblockNumber unknown,
      @Nullable SuperblockNumber next,
      @Nullable SuperblockNumber at,
      @Nullable SuperblockNumber lastValid,
      @Nullable String reason) {}
}
