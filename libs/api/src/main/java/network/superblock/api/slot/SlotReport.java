package network.superblock.api.slot;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.settlement.CommittedBundle;

/**
 * One slot, and what has happened in it so far.
 *
 * @param state {@code FREE} while no instance runs, {@code LOCKED} while some do, {@code SEALING}
 *     while the last ones finish, {@code SEALED} until all that was decided in it can settle, and
 *     then {@code CLOSED}
 * @param rollups the rollups that take part
 * @param startedAt when the leader opened it, normally at the seal of the slot before
 * @param sealsAt the scheduled time of its seal, by which its xTs must be decided
 * @param instances its attempts to commit xTs, in the order in which they started
 * @param closing its outcome; absent until it is {@code CLOSED}
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record SlotReport(
    Slot slot,
    String state,
    List<ChainId> rollups,
    Instant startedAt,
    Instant sealsAt,
    List<InstanceReport> instances,
    Optional<Closing> closing) {

  /**
   * The outcome of a closed slot.
   *
   * @param at when the leader closed the slot
   * @param superblock the superblock that was built; absent if nothing had to settle
   * @param leftOut the rollups whose blocks settle later, because they have yet to include a
   *     committed xT, or share an unsettled xT with such a rollup
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  public record Closing(Instant at, Optional<BuiltSuperblock> superblock, List<ChainId> leftOut) {}

  /**
   * The superblock that a slot has ended with.
   *
   * @param blocks the last settled block of each rollup that has new ones, by chain ID
   * @param xts the xTs that it settles, in the order in which they started
   */
  public record BuiltSuperblock(
      SuperblockNumber number, Hash32 hash, SortedMap<ChainId, BlockRef> blocks, List<XtId> xts) {

    public static BuiltSuperblock of(Outcome.Built built) {
      var blocks = new TreeMap<ChainId, BlockRef>();
      built.heads().forEach((chain, head) -> blocks.put(chain, head.ref()));
      return new BuiltSuperblock(
          built.number(), built.hash(), blocks, CommittedBundle.idsOf(built.xts()));
    }
  }
}
