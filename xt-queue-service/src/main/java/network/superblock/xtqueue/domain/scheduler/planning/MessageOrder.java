package network.superblock.xtqueue.domain.scheduler.planning;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * Sorts an xT's messages so that each is written before it is read. Such an order may not exist
 * even if all legs succeed and agree, because two messages can depend on each other.
 *
 * @param written the messages that could be ordered
 * @param neverWritten a message on which a leg would deadlock; empty if all legs finish
 */
record MessageOrder(List<MailboxMessage> written, Optional<MailboxMessage> neverWritten) {

  /**
   * Orders an xT's messages by replaying its legs' mailbox accesses. A leg pauses whenever it reads
   * a message that no leg has written yet.
   *
   * @param legs the reads and writes of each leg, in the leg's order
   */
  static MessageOrder of(Collection<List<MailboxAccess>> legs) {
    var rests = legs.stream().map(ArrayDeque::new).toList();
    var written = new LinkedHashSet<MailboxMessage>();
    int before;
    do {
      before = written.size();
      rests.forEach(rest -> advance(rest, written));
    } while (written.size() > before);
    var waiting = rests.stream().filter(rest -> !rest.isEmpty()).findFirst();
    return new MessageOrder(List.copyOf(written), waiting.map(rest -> rest.element().message()));
  }

  private static void advance(Deque<MailboxAccess> rest, Set<MailboxMessage> written) {
    while (!rest.isEmpty()
        && (rest.element() instanceof MailboxAccess.Written
            || written.contains(rest.element().message()))) {
      written.add(rest.remove().message());
    }
  }
}
