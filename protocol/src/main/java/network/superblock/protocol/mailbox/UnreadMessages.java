package network.superblock.protocol.mailbox;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.protocol.ChainId;

/**
 * Messages of one instance that have arrived and that nobody has asked for yet. They are found by
 * all six header fields; of two with the same header the first counts.
 */
public record UnreadMessages(SortedMap<MailboxHeader, MailboxMessage> messages) {

  /** How many messages one source may have waiting; further ones are lost, to its own xT's harm. */
  public static final int CAPACITY_PER_SOURCE = 1024;

  public static final UnreadMessages EMPTY = new UnreadMessages(Collections.emptySortedMap());

  public UnreadMessages {
    messages = Collections.unmodifiableSortedMap(new TreeMap<>(messages));
  }

  /** This inbox with {@code message}; the same if it is a repetition or finds no room. */
  public UnreadMessages with(MailboxMessage message) {
    var header = message.header();
    if (messages.containsKey(header) || countFrom(header.source()) >= CAPACITY_PER_SOURCE)
      return this;
    var more = new TreeMap<>(messages);
    more.put(header, message);
    return new UnreadMessages(more);
  }

  public UnreadMessages without(MailboxHeader header) {
    if (!messages.containsKey(header)) return this;
    var rest = new TreeMap<>(messages);
    rest.remove(header);
    return new UnreadMessages(rest);
  }

  public Optional<MailboxMessage> find(MailboxHeader header) {
    return Optional.ofNullable(messages.get(header));
  }

  /** How many messages of {@code source} wait. */
  private long countFrom(ChainId source) {
    return messages.keySet().stream().filter(header -> header.source().equals(source)).count();
  }
}
