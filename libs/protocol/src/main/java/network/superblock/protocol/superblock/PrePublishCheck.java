package network.superblock.protocol.superblock;

import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.settlement.CommittedBundle;

/**
 * Checks a superblock before publication, using only the slot log: it must follow its parent, match
 * its hash, and have consistent mailbox roots across rollups. See docs/spec/publisher.md, "The
 * settlement cut".
 */
public final class PrePublishCheck {

  private PrePublishCheck() {}

  /**
   * Checks a closed slot's superblock, if any.
   *
   * @param before the settlement state before the slot, without permanently excluded rollups
   * @param rollBacks how many L1 rollbacks of superblocks the publisher had applied
   */
  public static SlotCheckResult of(
      SettledState before, long rollBacks, SlotClosed closed, Instant at) {
    return switch (closed.outcome()) {
      case Outcome.NothingToSettle _ -> new SlotCheckResult.Unbuilt(closed, at);
      case Outcome.Built built -> {
        var superblock = superblock(closed.slot(), built);
        var after = after(before, closed.slot(), built);
        var wrongRoots = rootsFault(built, after);
        yield wrongRoots
            .or(() -> headerFault(before, built, superblock))
            .<SlotCheckResult>map(reason ->
                new SlotCheckResult.Unsound(
                    closed, superblock, after, rollBacks, reason, wrongRoots.isEmpty(), at))
            .orElseGet(() -> new SlotCheckResult.Sound(closed, superblock, after, rollBacks, at));
      }
    };
  }

  /** Returns the superblock that a {@code SlotClosed} record describes. */
  public static Superblock superblock(Slot slot, Outcome.Built built) {
    var blocks = new TreeMap<ChainId, BlockRef>();
    built.heads().forEach((chain, head) -> blocks.put(chain, head.ref()));
    var xts = CommittedBundle.idsOf(built.xts());
    return new Superblock(built.number(), slot, built.parentHash(), blocks, xts);
  }

  private static SettledState after(SettledState before, Slot slot, Outcome.Built built) {
    var heads = new TreeMap<>(before.heads());
    heads.putAll(built.heads());
    return new SettledState(built.number(), built.hash(), slot, heads);
  }

  private static Optional<String> headerFault(
      SettledState before, Outcome.Built built, Superblock superblock) {
    if (!built.number().equals(before.number().next())) {
      return Optional.of("it is number %s after %s".formatted(built.number(), before.number()));
    }
    if (!built.parentHash().equals(before.hash())) {
      return Optional.of("its parent is not %s".formatted(before.hash()));
    }
    if (!superblock.hash().equals(built.hash())) {
      return Optional.of("its hash is %s, not %s".formatted(superblock.hash(), built.hash()));
    }
    return Optional.empty();
  }

  private static Optional<String> rootsFault(Outcome.Built built, SettledState after) {
    for (var chain : built.heads().entrySet()) {
      for (var peer : after.heads().entrySet()) {
        var there = peer.getValue().mailbox().towards(chain.getKey());
        if (!chain.getValue().mailbox().towards(peer.getKey()).mirrors(there)
            && !isSuspended(built, chain.getKey(), peer.getKey())) {
          return Optional.of(
              "the mailboxes of chains %s and %s do not agree"
                  .formatted(chain.getKey(), peer.getKey()));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isSuspended(Outcome.Built built, ChainId one, ChainId other) {
    return !one.equals(other) && built.suspended().contains(ChainPair.of(one, other));
  }
}
