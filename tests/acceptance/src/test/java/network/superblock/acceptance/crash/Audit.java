package network.superblock.acceptance.crash;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.superblock.cli.kafka.Broker;
import network.superblock.cli.kafka.LogLine;
import network.superblock.cli.kafka.Replay;
import network.superblock.cli.kafka.SlotTopic;
import network.superblock.contracts.L1Deployment;
import network.superblock.contracts.SettlementContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Term;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.Outcome.Built;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;

/**
 * The invariants of docs/spec/invariants.md, "Faults that must be survived", checked from outside:
 * over Kafka, both chains and L1.
 */
final class Audit {

  private final ProcessDevnet network;
  private final Replay replay = new Replay();
  private final List<SlotRecord> records = new ArrayList<>();
  private final List<LogLine> ignored = new ArrayList<>();
  private Term term = new Term(0);

  private Audit(ProcessDevnet network) {
    this.network = network;
  }

  /** Reads the slot topic, whose records must apply consistently, and checks all invariants. */
  static Audit of(ProcessDevnet network) {
    var audit = new Audit(network);
    var broker = new Broker(network.devnet().endpoints().kafka(), Map.of());
    audit.read(broker);
    audit.agreement();
    // Read after the decisions: every vote that led to one is there by then.
    audit.validity(Ballots.read(broker));
    audit.superblockChain();
    audit.everySuperblockIsOnL1AsItWasBuilt();
    return audit;
  }

  private void read(Broker broker) {
    try {
      SlotTopic.read(broker, this::read);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** This ignores the records of a former leader. */
  private void read(LogLine line) {
    var record = replay.apply(line);
    if (record.isEmpty()) {
      ignored.add(line);
      return;
    }
    var written = new Term(line.term());
    assertThat(written).as("the term at offset %d", line.offset()).isGreaterThanOrEqualTo(term);
    term = written;
    records.add(record.get());
  }

  private void agreement() {
    var decisions = new HashMap<InstanceId, Decision>();
    for (var decided : records(Decided.class)) {
      assertThat(decisions.put(decided.instance(), decided.decision()))
          .as("one decision on %s", decided.instance())
          .isNull();
    }
  }

  private void validity(Ballots ballots) {
    var participants = new HashMap<InstanceId, Set<ChainId>>();
    for (var start : records(StartSc.class)) {
      participants.put(start.instance(), start.bundle().chains());
    }
    for (var decided : records(Decided.class)) {
      ballots.requireFor(decided, requireNonNull(participants.get(decided.instance())));
    }
  }

  private void superblockChain() {
    var number = 0L;
    var head = network.devnet().facts().genesisHash();
    var slot = 0L;
    for (var record : records) {
      if (record instanceof RollBackAndStartSlot start) {
        var ledger = start.opening().ledger();
        number = ledger.number().value();
        head = ledger.hash();
      }
      if (!(record instanceof SlotClosed closed)) {
        continue;
      }
      assertThat(closed.slot().value()).as("slots increase").isGreaterThan(slot);
      slot = closed.slot().value();
      if (!(closed.outcome() instanceof Built built)) {
        continue;
      }
      assertThat(built.number().value()).as("numbers have no gap").isEqualTo(++number);
      assertThat(built.parentHash()).as("the parent of superblock %d", number).isEqualTo(head);
      head = built.hash();
    }
  }

  /** The superblocks that no rollback has taken back, in order. */
  private List<Built> valid() {
    var valid = new ArrayList<Built>();
    for (var record : records) {
      if (record instanceof RollBackAndStartSlot start) {
        var lastValid = start.opening().ledger().number();
        valid.removeIf(built -> built.number().compareTo(lastValid) > 0);
      }
      if (record instanceof SlotClosed closed && closed.outcome() instanceof Built built) {
        valid.add(built);
      }
    }
    return valid;
  }

  private void everySuperblockIsOnL1AsItWasBuilt() {
    var settlement = L1Deployment.by(Accounts.owner().address()).settlement();
    var l1 = network.devnet().chains().l1Client();
    var head = l1.read(settlement, SettlementContract.head()).number();
    for (var built : valid()) {
      if (built.number().compareTo(head) <= 0) {
        assertThat(l1.read(settlement, SettlementContract.superblock(built.number())).hash())
            .as("superblock %s on L1", built.number())
            .isEqualTo(built.hash());
      }
    }
  }

  /** Both legs are in blocks that one superblock settles, or neither is in any block. */
  void requireAtomic(XtRequest xt) {
    var settling = valid().stream().filter(built -> isIn(built, xt.id())).toList();
    assertThat(settling).as("the superblocks of %s", xt.id()).hasSizeLessThan(2);
    var blocks = blocksOf(xt);
    if (settling.isEmpty()) {
      assertThat(blocks).as("blocks of %s", xt.id()).isEmpty();
    }
    for (var built : settling) {
      for (var chain : xt.chains()) {
        assertThat(requireNonNull(blocks.get(chain), "a leg is missing"))
            .isLessThanOrEqualTo(requireNonNull(built.heads().get(chain)).number().value());
      }
    }
  }

  private static boolean isIn(Built built, XtId xt) {
    return built.xts().values().stream().anyMatch(settled -> settled.ids().contains(xt));
  }

  private Map<ChainId, Long> blocksOf(XtRequest xt) {
    var blocks = new HashMap<ChainId, Long>();
    for (var leg : xt.transactions()) {
      var uri = requireNonNull(network.devnet().endpoints().nodes().get(leg.chain()));
      var node = new NodeClient(uri);
      for (var transaction : leg.transactions()) {
        node.blockOf(Hash32.of(Keccak256.hash(transaction.toArray())))
            .ifPresent(number -> blocks.put(leg.chain(), number));
      }
    }
    return blocks;
  }

  /** Why the xT was aborted, each time. */
  List<AbortReason> abortsOf(XtId xt) {
    var reasons = new ArrayList<AbortReason>();
    for (var decided : records(Decided.class)) {
      if (decided.xts().contains(xt)
          && decided.decision() instanceof Decision.Abort(var reason, _)) {
        reasons.add(reason);
      }
    }
    return reasons;
  }

  /** Returns what the leader of {@code term} wrote when it led no more. */
  List<ProtocolMessage> late(Term term) {
    var late = new ArrayList<ProtocolMessage>();
    for (var line : ignored) {
      if (line.term() == term.value()
          && MessageCodec.decode(line.value()) instanceof Decoding.Decoded(_, var message)) {
        late.add(message);
      }
    }
    return late;
  }

  <T extends SlotRecord> List<T> records(Class<T> kind) {
    return records.stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
