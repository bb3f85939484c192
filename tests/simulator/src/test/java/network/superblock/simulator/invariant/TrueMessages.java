package network.superblock.simulator.invariant;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.kafka.Signed;

/**
 * A leg in a block has read only what its partners wrote in runs that they voted for, and none of
 * these runs has read a message before it was written.
 */
final class TrueMessages extends Invariant {

  private final Blocks blocks;
  private final Map<XtId, SortedMap<ChainId, Set<List<MailboxAccess>>>> voted = new HashMap<>();

  TrueMessages(Blocks blocks) {
    super("no forged message runs");
    this.blocks = blocks;
  }

  @Override
  void voted(Signed signed) {
    if (signed.message() instanceof Vote vote && vote.ballot() instanceof Ballot.Commit ballot) {
      for (var leg : blocks.of(ballot.candidate().hash()).top()) {
        voted
            .computeIfAbsent(leg.xt(), _ -> new TreeMap<>())
            .computeIfAbsent(vote.from(), _ -> new HashSet<>())
            .add(leg.accesses());
      }
    }
  }

  @Override
  void adopted(ExecutedBlock block) {
    for (var leg : block.top()) {
      var partners = new TreeMap<>(voted.getOrDefault(leg.xt(), Collections.emptySortedMap()));
      partners.remove(block.chain());
      require(
          fitsAny(List.of(leg.accesses()), List.copyOf(partners.values())),
          () -> on(block.chain(), "executes " + leg + ", but its partners ran " + partners));
    }
  }

  /** Tries each combination of one run for each of the remaining partners. */
  private static boolean fitsAny(
      List<List<MailboxAccess>> chosen, List<Set<List<MailboxAccess>>> partners) {
    if (partners.isEmpty()) {
      return reachTheirEnds(chosen);
    }
    var others = partners.subList(1, partners.size());
    return partners.getFirst().stream()
        .anyMatch(run -> fitsAny(Stream.concat(chosen.stream(), Stream.of(run)).toList(), others));
  }

  private static boolean reachTheirEnds(List<List<MailboxAccess>> runs) {
    var rests = runs.stream().map(ArrayDeque::new).toList();
    var unread = new HashSet<MailboxMessage>();
    for (var hasMoved = true; hasMoved; ) {
      hasMoved = false;
      for (var rest : rests) {
        while (!rest.isEmpty() && takes(rest.element(), unread)) {
          rest.remove();
          hasMoved = true;
        }
      }
    }
    return unread.isEmpty() && rests.stream().allMatch(ArrayDeque::isEmpty);
  }

  private static boolean takes(MailboxAccess access, Set<MailboxMessage> unread) {
    return access instanceof MailboxAccess.Written
        ? unread.add(access.message())
        : unread.remove(access.message());
  }
}
