package network.superblock.protocol.planning;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.queue.RequestLimits;

/**
 * A request that a rollup's planning node simulate one leg of an xT once.
 *
 * @param partners the xT's other rollups, which affect the leg's gas and required tips
 * @param inbox the messages that {@code begin} delivers: the other legs' latest writes to this leg
 * @param traced whether the node must trace the calls, to find a failed {@code read} that a
 *     contract caught or wrapped in its own error
 */
public record Round(
    ChainId chain, SortedSet<ChainId> partners, List<MailboxMessage> inbox, boolean traced) {

  /**
   * Validates the simulation request.
   *
   * @throws IllegalArgumentException if the partners or the inbox are invalid for {@code begin}
   */
  public Round {
    partners = Collections.unmodifiableSortedSet(new TreeSet<>(partners));
    inbox = List.copyOf(inbox);
    if (partners.contains(chain) || partners.size() >= RequestLimits.MAX_CHAINS) {
      throw new IllegalArgumentException(
          "an xT has at most " + RequestLimits.MAX_CHAINS + " different chains");
    }
    if (!InboxLimits.allow(inbox)) {
      throw new IllegalArgumentException(InboxLimits.TEXT);
    }
  }
}
