package network.superblock.cli.audit;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.cli.audit.UntrustedNode.Block;
import network.superblock.cli.audit.domain.Auditor;
import network.superblock.cli.clock.ThisMachine;
import network.superblock.cli.command.BridgeBooks;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.ContractCall;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.mailbox.PairRoots;

/**
 * Tells the auditor one rollup's mailbox logs, and its blocks at the heights of its heads. It reads
 * up to the newest block, because a split may never settle. So it must follow reorgs.
 */
final class RollupReader {

  private static final int KEPT_ENDS = 1_024;

  private final UntrustedNode node;
  private final ChainId chain;
  private final Address mailbox;
  private final Auditor auditor;

  /**
   * Holds the last block of each range that was read. After a reorg, one of them is still there.
   */
  private final Deque<Block> ends = new ArrayDeque<>();

  /** Holds the roots that the mailbox's storage has at the target. */
  private final TreeMap<ChainId, PairRoots> stored = new TreeMap<>();

  private long start;
  private Optional<Block> target = Optional.empty();
  private boolean wasVerified;

  RollupReader(UntrustedNode node, RegisteredRollup rollup, Auditor auditor) {
    this.node = node;
    this.chain = rollup.chain();
    this.mailbox = rollup.mailbox();
    this.start = rollup.anchor().number().value() + 1;
    this.auditor = auditor;
  }

  /**
   * Finds the block up to which this round reads. It reads the roots there at once, because a node
   * soon forgets a block's state.
   *
   * @param registered the network's rollups
   * @param given those of them that have a node
   */
  void aim(Set<ChainId> registered, Set<ChainId> given) {
    target = Optional.empty();
    var tip = node.block("latest");
    var peers = new TreeSet<>(auditor.roots(chain).pairs().keySet());
    peers.retainAll(registered);
    peers.addAll(wasVerified ? given : registered);
    peers.remove(chain);
    stored.clear();
    for (var peer : peers) {
      stored.put(
          peer,
          new PairRoots(
              node.storage(mailbox, MailboxLayout.inboxRoot(peer), tip),
              node.storage(mailbox, MailboxLayout.outboxRoot(peer), tip)));
    }
    followReorg();
    if (read() > tip.number()) {
      throw node.unread(
          "is behind block %d, which the audit has read or starts at.".formatted(read()));
    }
    target = Optional.of(tip);
  }

  private void followReorg() {
    // The steps back double, so that a node with another chain costs few calls.
    for (var steps = 1; !ends.isEmpty() && !node.holds(ends.getLast()); steps *= 2) {
      for (var i = 0; i < steps; i++) {
        ends.pollLast();
      }
      if (!auditor.rewound(chain, read(), ThisMachine.now())) {
        ends.clear();
      }
      if (ends.isEmpty()) {
        startAgain();
      }
    }
  }

  /** Asks the node for one more piece. */
  void step() {
    if (start > 1 && auditor.nextHead(chain).filter(number -> number < start).isPresent()) {
      // The rollup has left, and has come back with a new anchor.
      start = 1;
      startAgain();
    }
    if (hasDueHead()) {
      auditor.compareHead(chain, node.block(auditor.nextHead(chain).orElseThrow()).hash());
      return;
    }
    var range = node.logs(mailbox, read() + 1, target.orElseThrow().number());
    if (range.isEmpty()) {
      return;
    }
    if (!node.holds(range.get().last()) || (!ends.isEmpty() && !node.holds(ends.getLast()))) {
      throw replacing();
    }
    try {
      auditor.logged(chain, range.get().logs());
    } catch (MalformedAbiException e) {
      startAgain();
      throw node.unread("shows logs that the mailbox cannot have written: " + e.reason() + ".");
    }
    ends.add(range.get().last());
    if (ends.size() > KEPT_ENDS) {
      ends.remove();
    }
  }

  private boolean hasDueHead() {
    return auditor.nextHead(chain).filter(number -> number <= read()).isPresent();
  }

  /** Says whether it has something to do for the heads that L1 had at this time. */
  boolean isBehind(Instant l1) {
    return hasDueHead() || ends.isEmpty() || ends.getLast().time().isBefore(l1);
  }

  boolean isThrough() {
    return !hasDueHead() && target.filter(tip -> read() >= tip.number()).isPresent();
  }

  /**
   * Checks that the logs have led to the mailbox's real roots. A node may leave old logs out
   * without a word, and that must not look like a finding.
   *
   * @return the timestamp of the newest block
   */
  Instant verify() {
    var tip = target.orElseThrow();
    if (!ends.isEmpty() && !ends.getLast().equals(tip)) {
      throw replacing();
    }
    var roots = auditor.roots(chain);
    if (stored.entrySet().stream()
        .allMatch(it -> roots.towards(it.getKey()).equals(it.getValue()))) {
      wasVerified = true;
      return tip.time();
    }
    // A rollup that has come back has xTs before its anchor.
    start = wasVerified ? start : 1;
    startAgain();
    throw node.unread(
        "shows logs that do not lead to the mailbox's roots. Use a node that has all logs since the rollup joined.");
  }

  /** Reads the bridge's books at a recent block of the chain that was verified. */
  BridgeBooks books(ChainId peer, long number, List<Address> only) {
    var address = BridgeContract.address(mailbox);
    var block = node.block(number);
    var bridge =
        new BridgeBooks.Bridge() {
          @Override
          public <R> R read(ContractCall<R> function) {
            return node.read(address, function, block);
          }
        };
    var books = BridgeBooks.read(bridge, peer, only);
    if (!node.holds(target.orElseThrow())) {
      throw replacing();
    }
    return books;
  }

  private RuntimeException replacing() {
    return node.unread("has replaced blocks while the audit read them.");
  }

  private void startAgain() {
    ends.clear();
    wasVerified = false;
    auditor.forget(chain);
  }

  /** Returns the number of the last block that was read. */
  long read() {
    return ends.isEmpty() ? start - 1 : ends.getLast().number();
  }

  Instant timeOf(long block) {
    return node.block(block).time();
  }

  String progress() {
    return "rollup %s block %d of %d"
        .formatted(chain, read(), target.map(Block::number).orElse(read()));
  }
}
