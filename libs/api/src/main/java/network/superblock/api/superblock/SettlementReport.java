package network.superblock.api.superblock;

import com.fasterxml.jackson.annotation.JsonInclude;
import network.superblock.ethereum.Address;
import network.superblock.protocol.SuperblockNumber;
import org.jspecify.annotations.Nullable;

/**
 * The status of superblock publishing to L1.
 *
 * @param contract the settlement contract on L1
 * @param status the state as the responding replica sees it; one that does not lead says {@code
 *     STARTING}
 * @param publishing the details of {@code status}
 */
public record SettlementReport(
    Address contract, PublishingState status, PublishingFacts publishing) {

  /** The state of superblock publishing to L1, as the responding replica sees it. */
  public enum PublishingState {
    /** This superblock-service replica is not the leader, or has not read L1 yet. */
    STARTING,
    /** Superblocks are being published normally. */
    WORKING,
    /** Publishing is paused until a rollback of superblocks on L1 is finalized. */
    HELD,
    /** L1 holds superblocks that superblock-service has not yet read from Kafka. */
    BEHIND,
    /** L1 currently does not accept the next superblock. */
    STUCK,
    /** Publishing of superblocks to L1 has stopped until an operator acts. */
    HALTED,
    /** L1 or the database does not respond. */
    UNAVAILABLE
  }

  /**
   * Details on the state of superblock publishing to L1. Each field is present only in the states
   * that it names.
   *
   * @param published in {@code WORKING}: the highest superblock on L1
   * @param missing in {@code WORKING}: how many superblocks L1 lacks
   * @param rollBack in {@code HELD}: the number of the rollback that is not final yet, from 1
   * @param unknown in {@code BEHIND}: a superblock that L1 has and the service has not read yet
   * @param next in {@code STUCK}: the superblock that L1 does not take
   * @param at in {@code HALTED}: the superblock that has failed a check
   * @param lastValid in {@code HALTED}: the superblock to roll back to
   * @param reason in {@code STUCK}, {@code HALTED} and {@code UNAVAILABLE}: the cause, for people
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
