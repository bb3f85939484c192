package network.superblock.cli.audit.domain;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;

/** Computes a rollup's mailbox roots from its logs, so that no archive node is needed. */
final class MailboxHistory {

  /** The maximum number of rollups in a network. */
  private static final int MAX_PEERS = 4096;

  /** How many recent blocks the audit keeps mailbox root hashes for. */
  private static final int KEPT_BLOCKS = 2 * Auditor.MAX_RANGE;

  private final ChainId chain;
  private final SortedMap<ChainId, PairHistory> pairs = new TreeMap<>();

  /** The hash of all mailbox roots after each block that changed them, by block number. */
  private final TreeMap<Long, Hash32> hashes = new TreeMap<>(Map.of(0L, MailboxRoots.EMPTY.hash()));

  private XtId running = new XtId(Hash32.ZERO);

  MailboxHistory(ChainId chain) {
    this.chain = chain;
  }

  /** Applies one block's mailbox logs. Blocks must be added in order. */
  void add(long block, Iterable<ContractLog> logs) throws MalformedAbiException {
    for (var log : logs) {
      MailboxEvent.resetPeer(log.topics())
          .ifPresent(peer -> pairs.put(peer, new PairHistory(block)));
      MailboxEvent.read(chain, log.topics(), log.data()).ifPresent(event -> add(block, event));
      if (pairs.size() > MAX_PEERS) {
        throw new MalformedAbiException("the mailbox has more than " + MAX_PEERS + " partners");
      }
    }
    hashes.put(block, roots().hash());
    if (hashes.size() > KEPT_BLOCKS) {
      hashes.pollFirstEntry();
    }
  }

  private void add(long block, MailboxEvent event) {
    switch (event) {
      case MailboxEvent.Begun(var xt, var partners) -> {
        running = xt;
        partners.stream().limit(MAX_PEERS + 1).forEach(peer -> open(peer).begin(block, xt));
      }
      case MailboxAccess access -> open(access.peer()).access(block, running, access);
      case MailboxEvent.Ended _ -> {}
    }
  }

  private PairHistory open(ChainId peer) {
    return pairs.computeIfAbsent(peer, _ -> new PairHistory(0));
  }

  /**
   * Discards the mailbox's history after a block, to follow a reorg. Returns false if the history
   * in memory does not reach back that far.
   */
  boolean rewindTo(long block) {
    hashes.tailMap(block, false).clear();
    return !hashes.isEmpty() && pairs.values().stream().allMatch(pair -> pair.rewindTo(block));
  }

  MailboxRoots roots() {
    var roots = new TreeMap<ChainId, PairRoots>();
    pairs.forEach((peer, pair) -> roots.put(peer, pair.last().roots()));
    return new MailboxRoots(roots);
  }

  /** Returns the hash of all mailbox roots as of a block, or empty if it is no longer in memory. */
  Optional<Hash32> hashAt(long block) {
    return Optional.ofNullable(hashes.floorEntry(block)).map(Map.Entry::getValue);
  }

  PairHistory with(ChainId peer) {
    return pairs.getOrDefault(peer, new PairHistory(0));
  }

  SortedMap<ChainId, PairHistory> pairs() {
    return pairs;
  }
}
