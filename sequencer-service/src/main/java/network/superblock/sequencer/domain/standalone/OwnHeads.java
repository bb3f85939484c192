package network.superblock.sequencer.domain.standalone;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.sequencer.domain.api.JournalEntry;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Adopt;
import network.superblock.sequencer.domain.client.ClientCommand.Restore;

/**
 * Detects a process with another disk that produces blocks on the same execution client. Confined
 * to one thread. See docs/spec/recovery.md, "One process a rollup".
 */
public final class OwnHeads {

  /** How late the block of a working sequencer can be. */
  private static final Duration MAX_DELAY = ClientCommand.Pool.TIMEOUT.multipliedBy(2);

  /** The height of the last head that was seen. */
  private BlockNumber seen;

  /** The higher blocks that this disk's processes may have told the client to adopt. */
  private final Set<BlockRef> requested = new HashSet<>();

  /** Starts from the client's head and the journal, as a new process has found them. */
  public OwnHeads(BlockRef head, List<JournalEntry> journal) {
    this.seen = head.number();
    journal.forEach(entry -> requested.add(entry.block()));
  }

  /** Returns whether a process with another disk may have produced the client's head. */
  public static boolean isForeign(BlockRef head, List<JournalEntry> journal) {
    return head.number().value() > 0 && journal.stream().noneMatch(it -> it.block().equals(head));
  }

  /** Returns how long a foreign head must stand still before a new process may start. */
  public static Duration standstill(Duration blockTime) {
    return blockTime.plus(MAX_DELAY);
  }

  /**
   * Returns whether a command that moves the head may be sent, given the client's current head. If
   * not, another process has extended the chain, and this one must end.
   */
  public boolean admit(ClientCommand command, BlockRef head) {
    if (head.number().compareTo(seen) > 0 && !requested.contains(head)) {
      return false;
    }
    seen = head.number();
    requested.removeIf(block -> block.number().compareTo(seen) <= 0);
    if (command instanceof Adopt(var block)) {
      requested.add(block.ref());
    } else if (command instanceof Restore(var block)) {
      requested.add(block);
    }
    return true;
  }
}
