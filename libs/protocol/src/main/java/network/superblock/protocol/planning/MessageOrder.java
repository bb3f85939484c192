package network.superblock.protocol.planning;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * Checks that an xT's messages have an order in which each is written before it is read. Legs that
 * succeed and agree do not prove that: two messages can justify each other.
 */
final class MessageOrder {

  private MessageOrder() {}

  /**
   * Lets each leg go on until it needs a message that no leg has written yet.
   *
   * @param legs the reads and writes of each leg, in the leg's order
   * @return a message for which a leg would wait for ever; empty if all legs reach their end
   */
  static Optional<MailboxMessage> neverWritten(Collection<List<MailboxAccess>> legs) {
    var rests = legs.stream().map(ArrayDeque::new).toList();
    var written = new HashSet<MailboxMessage>();
    int before;
    do {
      before = written.size();
      rests.forEach(rest -> advance(rest, written));
    } while (written.size() > before);
    return rests.stream()
        .filter(rest -> !rest.isEmpty())
        .map(rest -> rest.element().message())
        .findFirst();
  }

  private static void advance(Deque<MailboxAccess> rest, Set<MailboxMessage> written) {
    while (!rest.isEmpty()
        && (rest.element() instanceof MailboxAccess.Written
            || written.contains(rest.element().message()))) {
      written.add(rest.remove().message());
    }
  }
}
