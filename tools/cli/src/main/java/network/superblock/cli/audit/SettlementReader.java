package network.superblock.cli.audit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.cli.audit.UntrustedNode.Block;
import network.superblock.cli.audit.domain.Auditor;
import network.superblock.cli.audit.domain.Auditor.NodeReadException;
import network.superblock.cli.audit.domain.SettledHead;
import network.superblock.contracts.AbiMismatchException;
import network.superblock.contracts.HeadSettled;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.SettlementContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.superblock.SettlementLog;

/** Reads the registry and the settlement contract's finalized logs from L1 for the audit. */
final class SettlementReader {

  private final UntrustedNode node;
  private final Address settlement;
  private final Auditor auditor;
  private final SortedMap<ChainId, RegisteredRollup> rollups = new TreeMap<>();

  private final TreeMap<Long, List<ContractLog>> fetched = new TreeMap<>();

  private Optional<Block> target = Optional.empty();
  private long superblockAtTarget;
  private long next;
  private Instant time = Instant.MIN;
  private Instant fetchedTime = Instant.MIN;
  private Optional<Long> lastSuperblock;

  /** Creates a reader of the settlement contract's logs, starting at the L1 block {@code from}. */
  SettlementReader(UntrustedNode node, Address settlement, long from, Auditor auditor) {
    this.node = node;
    this.settlement = settlement;
    this.next = from;
    this.auditor = auditor;
    this.lastSuperblock = from == 0 ? Optional.of(0L) : Optional.empty();
  }

  /**
   * Fetches L1's finalized block, where this audit pass will stop, and the rollups registered
   * there.
   */
  void selectTarget() {
    target = Optional.empty();
    var finalized = node.block("finalized");
    if (next > finalized.number() + 1 && next > node.block("latest").number()) {
      throw node.unread("has no block %d yet. Check --from-l1-block.".formatted(next));
    }
    var registry = registryAt(finalized);
    for (var rollup : node.read(registry, RegistryContract.rollups(), finalized)) {
      rollups.put(rollup.chain(), rollup);
      auditor.registered(rollup.chain(), rollup.kind(), rollup.active());
    }
    superblockAtTarget =
        node.read(settlement, SettlementContract.head(), finalized).number().value();
    target = Optional.of(finalized);
  }

  private Address registryAt(Block block) {
    try {
      return node.read(settlement, SettlementContract.registry(), block);
    } catch (NodeReadException e) {
      throw new NodeReadException(
          e.getMessage() + " Is --settlement the settlement contract of this L1?");
    }
  }

  /** Passes one L1 block's settlement logs to the auditor, or fetches more if none are buffered. */
  void step() {
    if (fetched.isEmpty()) {
      node.logs(settlement, next, target.orElseThrow().number())
          .ifPresent(range -> {
            fetched.putAll(range.logs());
            next = range.last().number() + 1;
            fetchedTime = range.last().time();
          });
    } else {
      time = node.block(fetched.firstKey()).time();
      applyLogs(fetched.firstEntry().getValue());
      fetched.pollFirstEntry();
    }
    if (fetched.isEmpty()) {
      time = fetchedTime;
    }
  }

  private SettledHead settled(HeadSettled head) {
    return new SettledHead(
        head.superblock(),
        head.chain(),
        head.block().number().value(),
        head.block().hash(),
        head.mailboxRoots(),
        head.rewinds(),
        time);
  }

  /** Applies an L1 block's logs atomically, because the whole block is retried after a failure. */
  private void applyLogs(List<ContractLog> logs) {
    var updates = new ArrayList<Runnable>();
    var last = lastSuperblock;
    try {
      for (var log : logs) {
        HeadSettled.of(log)
            .map(this::settled)
            .ifPresent(head -> {
              if (!rollups.containsKey(head.chain())) {
                throw node.unread(
                    "shows a head of rollup %s, which the registry lacks.".formatted(head.chain()));
              }
              updates.add(() -> auditor.settled(head));
            });
        var event = SettlementContract.event(log).orElse(null);
        if (event instanceof SettlementLog.Published published) {
          var number = published.header().number().value();
          if (last.isPresent() && last.get() + 1 != number) {
            throw lacksLogs(last.get() + 1);
          }
          last = Optional.of(number);
        } else if (event instanceof SettlementLog.RolledBack back) {
          last = Optional.of(back.lastValid().value());
          updates.add(() -> auditor.rolledBack(back.lastValid()));
        }
      }
    } catch (AbiMismatchException | IllegalArgumentException _) {
      throw node.unread("shows a log that the settlement contract cannot have written.");
    }
    updates.forEach(Runnable::run);
    lastSuperblock = last;
  }

  /**
   * Checks that the L1 node has not omitted logs. The last superblock in the logs must be the one
   * that the settlement contract's state names as its latest.
   */
  void verify() {
    var isAtTarget =
        fetched.isEmpty() && target.filter(block -> next == block.number() + 1).isPresent();
    if (isAtTarget && lastSuperblock.filter(last -> last != superblockAtTarget).isPresent()) {
      throw lacksLogs(superblockAtTarget);
    }
  }

  private RuntimeException lacksLogs(long superblock) {
    return node.unread(
        "has no logs of superblock %d. Use a node that has them, or a later --from-l1-block."
            .formatted(superblock));
  }

  boolean isCaughtUp() {
    return fetched.isEmpty() && target.filter(block -> next > block.number()).isPresent();
  }

  /** Returns the timestamp of L1's finalized block; empty until the audit has read that far. */
  Optional<Instant> finalizedTime() {
    return target.filter(_ -> isCaughtUp()).map(Block::time);
  }

  /** Returns the L1 timestamp up to which the audit has read the settlement contract's logs. */
  Instant time() {
    return time;
  }

  SortedMap<ChainId, RegisteredRollup> rollups() {
    return rollups;
  }

  String progress() {
    var at = fetched.isEmpty() ? next - 1 : fetched.firstKey();
    return "L1 block %d of %d".formatted(at, target.map(Block::number).orElse(at));
  }
}
