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
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.ContractCall;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.mailbox.PairRoots;

/**
 * Reads one rollup's mailbox logs and block hashes for the audit. It reads up to the latest block
 * and handles reorgs, because an xT that ran on only one rollup may never settle on L1.
 */
final class RollupReader {

  private static final int KEPT_ENDS = 1_024;

  private final UntrustedNode node;
  private final ChainId chain;
  private final Address mailbox;
  private final Auditor auditor;

  /** The blocks at which earlier log queries ended, kept to find the common ancestor in a reorg. */
  private final Deque<Block> ends = new ArrayDeque<>();

  /** The roots read from the mailbox contract's state, to check the mailbox's logs against. */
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
   * Fetches the rollup's latest block, where this audit pass will stop, and its mailbox roots.
   *
   * @param registered the network's rollups
   * @param given the rollups for which the user gave a node URL
   */
  void selectTarget(Set<ChainId> registered, Set<ChainId> given) {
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
    // Search for the common ancestor in doubling steps, so a deep reorg costs few RPC calls.
    for (var steps = 1; !ends.isEmpty() && !node.isCanonical(ends.getLast()); steps *= 2) {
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

  /** Compares the next block hash recorded on L1 with the rollup's, or reads more mailbox logs. */
  void step() {
    if (start > 1 && auditor.nextHead(chain).filter(number -> number < start).isPresent()) {
      // The audit reads mailbox logs only from the rollup's registration on. An older settled block
      // means that the rollup left the network and rejoined, so read from block 1 instead.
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
    if (!node.isCanonical(range.get().last())
        || (!ends.isEmpty() && !node.isCanonical(ends.getLast()))) {
      throw reorgException();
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

  /** Returns true if the audit has not yet read this rollup up to the given L1 timestamp. */
  boolean isBehind(Instant l1) {
    return hasDueHead() || ends.isEmpty() || ends.getLast().time().isBefore(l1);
  }

  boolean isCaughtUp() {
    return !hasDueHead() && target.filter(tip -> read() >= tip.number()).isPresent();
  }

  /**
   * Checks that replaying a mailbox's event logs yields its stored roots. A node may silently omit
   * old logs, which the audit must not mistake for a protocol violation.
   *
   * @return the timestamp of the rollup's latest block
   */
  Instant verify() {
    var tip = target.orElseThrow();
    if (!ends.isEmpty() && !ends.getLast().equals(tip)) {
      throw reorgException();
    }
    var roots = auditor.roots(chain);
    if (stored.entrySet().stream()
        .allMatch(it -> roots.towards(it.getKey()).equals(it.getValue()))) {
      wasVerified = true;
      return tip.time();
    }
    // The roots computed from the mailbox's logs differ from those in the contract, so reread the
    // logs. If they have never matched, reread from block 1: the rollup may have left and rejoined.
    start = wasVerified ? start : 1;
    startAgain();
    throw node.unread(
        "shows logs that do not lead to the mailbox's roots. Use a node that has all logs since the rollup joined.");
  }

  /** Lists the versions of the bridge that the rollup may have. */
  List<AppContracts> versions() {
    return AppContracts.all(mailbox);
  }

  /** Reads a bridge's token balances at a recent rollup block that the audit has checked. */
  BridgeBooks books(AppContracts version, ChainId peer, long number, List<Address> only) {
    var block = node.block(number);
    var bridge =
        new BridgeBooks.Bridge() {
          @Override
          public <R> R read(ContractCall<R> function) {
            return node.read(version.bridge(), function, block);
          }
        };
    var books = BridgeBooks.read(bridge, peer, only);
    if (!node.isCanonical(target.orElseThrow())) {
      throw reorgException();
    }
    return books;
  }

  private RuntimeException reorgException() {
    return node.unread("has replaced blocks while the audit read them.");
  }

  private void startAgain() {
    ends.clear();
    wasVerified = false;
    auditor.forget(chain);
  }

  /** Returns the number of the last rollup block whose logs the audit has read. */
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
