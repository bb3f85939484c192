package network.superblock.protocol.scp;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.mailbox.UnreadMessages;
import network.superblock.protocol.message.IdleReport.Counts;
import network.superblock.protocol.message.vote.CircMessage;
import network.superblock.protocol.message.vote.MessageVersion;

/**
 * The messages of one xT, as one participant sees them. It holds the latest version of each.
 *
 * @param arrived messages that no execution has asked for yet
 * @param delivered messages that an execution has asked for, in that order: {@code begin} delivers
 *     them
 * @param sent messages on their way to peers, in the order in which they were first written
 * @param versions the version of each of all these messages
 */
public record LegMessages(
    UnreadMessages arrived,
    List<MailboxMessage> delivered,
    List<MailboxMessage> sent,
    SortedMap<MailboxHeader, MessageVersion> versions) {

  static final LegMessages NONE =
      new LegMessages(UnreadMessages.EMPTY, List.of(), List.of(), Collections.emptySortedMap());

  public LegMessages {
    delivered = List.copyOf(delivered);
    sent = List.copyOf(sent);
    versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
  }

  /** Takes a peer's message, unless that version or a later one is here already. */
  LegMessages receiving(MailboxMessage message, MessageVersion version) {
    var header = message.header();
    var known = versions.get(header);
    if (known != null && version.round() <= known.round()) {
      return this;
    }
    if (hasDelivered(header) && hasRoomFor(message)) {
      return new LegMessages(arrived, replaced(delivered, message), sent, noting(header, version));
    }
    var kept = arrived.without(header).with(message);
    if (kept.find(header).isEmpty()) {
      return this;
    }
    var others = delivered.stream().filter(each -> !each.header().equals(header)).toList();
    return new LegMessages(kept, others, sent, noting(header, version));
  }

  /**
   * Adds the weights of the latest versions to the counts for each peer of the chain {@code own}.
   */
  public void countInto(
      Map<ChainId, Counts> counts, ChainId own, ToIntFunction<MessageVersion> weights) {
    versions.forEach((header, version) -> {
      var weight = weights.applyAsInt(version);
      if (header.source().equals(own)) {
        counts.merge(header.destination(), new Counts(weight, 0), Counts::plus);
      } else {
        counts.merge(header.source(), new Counts(0, weight), Counts::plus);
      }
    });
  }

  LegMessages delivering(MailboxMessage message) {
    return new LegMessages(
        arrived.without(message.header()), replaced(delivered, message), sent, versions);
  }

  LegMessages sending(CircMessage circ) {
    var message = circ.message();
    return new LegMessages(
        arrived, delivered, replaced(sent, message), noting(message.header(), circ.version()));
  }

  boolean hasRoomFor(MailboxMessage message) {
    return InboxLimits.allow(replaced(delivered, message));
  }

  boolean hasDelivered(MailboxHeader header) {
    return delivered.stream().anyMatch(message -> message.header().equals(header));
  }

  Optional<MailboxMessage> sentUnder(MailboxHeader header) {
    return sent.stream().filter(message -> message.header().equals(header)).findFirst();
  }

  MessageVersion versionOf(MailboxMessage message) {
    return versions.getOrDefault(message.header(), MessageVersion.FIRST);
  }

  /** A message that an execution has written, with the least depth that it may have. */
  record Write(MailboxMessage message, int depth) {}

  /** Lists what the execution has written and the peers do not have like that. */
  List<Write> unsent(SimulationResult result) {
    return writesOf(result).stream()
        .filter(write ->
            !sent.contains(write.message()) || write.depth() > versionOf(write.message()).depth())
        .toList();
  }

  private List<Write> writesOf(SimulationResult result) {
    return switch (result) {
      case SimulationResult.Succeeded(var accesses) -> writesAmong(accesses);
      case SimulationResult.MissingMessage(_, var written) ->
          written.stream().map(message -> new Write(message, guessDepth(message))).toList();
      case SimulationResult.Failed _ -> List.of();
    };
  }

  private List<Write> writesAmong(List<MailboxAccess> accesses) {
    var writes = new ArrayList<Write>();
    var depth = 0;
    for (var access : accesses) {
      switch (access) {
        case MailboxAccess.Written(var message) -> writes.add(new Write(message, depth));
        case MailboxAccess.Consumed(var message) ->
            depth = Math.max(depth, versionOf(message).depth() + 1);
      }
    }
    return writes;
  }

  /** A miss does not show which reads came before a write. The leg's success corrects the guess. */
  private int guessDepth(MailboxMessage written) {
    return sentUnder(written.header()).isPresent()
        ? versionOf(written).depth()
        : delivered.stream().mapToInt(read -> versionOf(read).depth() + 1).max().orElse(0);
  }

  private SortedMap<MailboxHeader, MessageVersion> noting(
      MailboxHeader header, MessageVersion version) {
    var all = new TreeMap<>(versions);
    all.put(header, version);
    return all;
  }

  /** Puts the message in place of the one with its header, or else at the end. */
  private static List<MailboxMessage> replaced(
      List<MailboxMessage> messages, MailboxMessage message) {
    var byHeader = new LinkedHashMap<MailboxHeader, MailboxMessage>();
    messages.forEach(each -> byHeader.put(each.header(), each));
    byHeader.put(message.header(), message);
    return List.copyOf(byHeader.values());
  }
}
