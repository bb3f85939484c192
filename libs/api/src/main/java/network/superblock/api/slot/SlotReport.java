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
 * One slot, as far as the log tells.
 *
 * @param state FREE, LOCKED or SEALING while xTs may run in it, SEALED until all that was decided
 *     in it can settle, CLOSED afterwards
 * @param rollups the chains that take part
 * @param startedAt when its StartSlot was written, at the seal of the slot before
 * @param sealsAt when its last xT is decided
 * @param closing what it came to; absent before it is closed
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
   * @param superblock absent if nothing had to settle
   * @param leftOut rollups whose blocks settle later, because a block with a committed xT is
   *     missing
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  public record Closing(Instant at, Optional<BuiltSuperblock> superblock, List<ChainId> leftOut) {}

  /**
   * A superblock.
   *
   * @param blocks the last settled block of each rollup that it moves on
   * @param xts that it settles, in sequence order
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
