package network.superblock.bench.assembly;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.leadership.LeadershipRules;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.slot.ActiveRollups;
import network.superblock.protocol.slot.Publisher;
import network.superblock.protocol.slot.PublisherEffect;
import network.superblock.protocol.slot.PublisherInput;
import network.superblock.protocol.slot.scheduling.SlotRules;

/**
 * A publisher that leads, slot after slot, with many rollups: each is in one xT with its neighbour,
 * with a message each way. Every record that it appends is in the log at once.
 */
final class ManyRollups {

  private static final Instant GENESIS = Instant.parse("2026-01-01T00:00:00Z");
  private static final SlotSchedule SCHEDULE =
      new SlotSchedule(
          GENESIS, Duration.ofSeconds(12), Duration.ofSeconds(8), Duration.ofSeconds(3));
  private static final VoteNumber FIRST_VOTE = new VoteNumber(1);

  private final Publisher publisher;
  private final int count;
  private final List<SlotRecord> log = new ArrayList<>();
  private final Map<ChainId, MailboxRoots> roots = new TreeMap<>();
  private Instant now = GENESIS;
  private Instant alarm = Instant.MAX;
  private Term term = new Term(0);
  private long read;
  private long height;

  ManyRollups(int count) {
    this.count = count;
    var anchors = new TreeMap<ChainId, BlockRef>();
    for (var i = 0; i < count; i++) {
      anchors.put(chain(i), block(i, 0));
    }
    var active = new ActiveRollups(new L1BlockRef(1, Hash32.ZERO), anchors);
    var rules =
        new SlotRules(
            SCHEDULE,
            /* sealGrace= */ Duration.ofMillis(250),
            /* maxUnsettled= */ 10 * count,
            /* settleAfter= */ Duration.ofMinutes(10),
            /* patience= */ 25);
    publisher =
        new Publisher(
            rules,
            new LeadershipRules("bench", Duration.ofMillis(500), Duration.ofMillis(1500)),
            Ledger.genesis(hash("genesis of superblocks")),
            _ -> Optional.of(active));
    tell(new PublisherInput.LogIsWhole());
    tell(new PublisherInput.LogCaughtUp(term));
  }

  SettledState genesis() {
    var none = new Slot(0);
    return new SettledState(
        new SuperblockNumber(0), hash("genesis of superblocks"), none, new TreeMap<>());
  }

  /** Commits an xT for every two rollups, seals the slot, and returns the blocks' verdicts. */
  List<Accepted> seal() {
    var slot = SCHEDULE.openAt(now);
    // No replica leads in the first second and a half.
    passUntil(SCHEDULE.startOf(slot).plusSeconds(2));
    log.clear();
    // A rollup without a block for a slot would get no xT.
    height++;
    for (var i = 0; i < count; i++) {
      hear(accepted(chain(i), List.of()));
    }
    for (var i = 0; i + 1 < count; i += 2) {
      offer(slot, i);
    }
    var started = log.stream().filter(StartSc.class::isInstance).map(StartSc.class::cast).toList();
    if (started.size() != count / 2) {
      throw new IllegalStateException("not every xT started");
    }
    height++;
    var verdicts = new ArrayList<Accepted>();
    for (var start : started) {
      var chains = List.copyOf(start.bundle().chains());
      for (var chain : chains) {
        vote(start, chain, other(chains, chain));
      }
      for (var chain : chains) {
        verdicts.add(verdict(start, chain, other(chains, chain)));
      }
    }
    passUntil(SCHEDULE.cutoverOf(slot).plusSeconds(1));
    log.clear();
    return verdicts;
  }

  /** Feeds in the verdicts and returns the closed slot. */
  SlotClosed close(List<Accepted> verdicts) {
    for (var verdict : verdicts) {
      hear(verdict);
    }
    for (var record : log) {
      if (record instanceof SlotClosed closed) {
        return closed;
      }
    }
    throw new IllegalStateException("the slot was not closed");
  }

  private void offer(Slot slot, int index) {
    var xt = new XtRequest(List.of(leg(index), leg(index + 1)));
    hear(new XtOffer(new InstanceId(slot, new SequenceNumber(0)), Bundle.of(xt)));
  }

  private void vote(StartSc start, ChainId chain, ChainId peer) {
    var messages =
        new Digests(
            new TreeMap<>(Map.of(peer, List.of(new MailboxDigest(sent(chain), sent(peer))))));
    var index = index(chain);
    var parent = block(index, height - 1);
    var candidate = block(index, height);
    var ref = new CandidateRef(candidate.number(), candidate.hash(), parent.hash());
    var instance = start.instance();
    hear(
        new CandidateAccepted(
            chain, instance, FIRST_VOTE, candidate.hash(), messages, CheckedBy.EVIDENCE));
    var commit = new Ballot.Commit(ref, messages, rootsOf(chain, peer), start.bundle().hash());
    hear(new Vote(instance, start.bundle().firstId(), chain, FIRST_VOTE, commit));
  }

  private MailboxRoots rootsOf(ChainId chain, ChainId peer) {
    return new MailboxRoots(new TreeMap<>(Map.of(peer, new PairRoots(sent(peer), sent(chain)))));
  }

  private Accepted verdict(StartSc start, ChainId chain, ChainId peer) {
    roots.put(chain, rootsOf(chain, peer));
    return accepted(chain, List.of(start.instance()));
  }

  private Accepted accepted(ChainId chain, List<InstanceId> xts) {
    var block = block(index(chain), height);
    var mailbox = roots.getOrDefault(chain, MailboxRoots.EMPTY);
    return new Accepted(
        chain,
        new ChainHead(
            block.number(),
            block.hash(),
            now,
            mailbox,
            new HeadSignature(0, Hash32.ZERO, Bytes.of(new byte[64]))),
        block(index(chain), height - 1).hash(),
        xts,
        CheckedBy.EVIDENCE);
  }

  private void hear(ProtocolMessage message) {
    tell(new PublisherInput.InputRead(term, "inputs-0", read++, message));
  }

  private void passUntil(Instant then) {
    while (!alarm.isAfter(then)) {
      now = alarm.isAfter(now) ? alarm : now;
      alarm = Instant.MAX;
      tell(new PublisherInput.TimePassed());
    }
    now = then;
  }

  private void tell(PublisherInput input) {
    for (var effect : publisher.on(input, now)) {
      switch (effect) {
        case PublisherEffect.Append append -> {
          log.addAll(append.records());
          tell(new PublisherInput.Appended());
          for (var record : append.records()) {
            tell(new PublisherInput.LogRead(record));
          }
        }
        case PublisherEffect.SendHeartbeat _ -> tell(new PublisherInput.Appended());
        case PublisherEffect.ReadInputs reading -> {
          term = reading.term();
          tell(new PublisherInput.InputsCaughtUp(term));
        }
        case PublisherEffect.StopInputs _ -> throw new IllegalStateException("it leads no more");
        case PublisherEffect.WakeAt(var at) -> alarm = at;
      }
    }
  }

  private TransactionRequest leg(int index) {
    var transaction = Bytes.of("tx %d of %d".formatted(height, index).getBytes(UTF_8));
    return new TransactionRequest(chain(index), List.of(transaction));
  }

  private Hash32 sent(ChainId chain) {
    return hash("sent by %s in %d".formatted(chain, height));
  }

  private static ChainId other(List<ChainId> two, ChainId one) {
    return two.get(two.getFirst().equals(one) ? 1 : 0);
  }

  private static ChainId chain(int index) {
    return new ChainId(100_000 + index);
  }

  private static int index(ChainId chain) {
    return Math.toIntExact(chain.value() - 100_000);
  }

  private static BlockRef block(int index, long number) {
    return new BlockRef(new BlockNumber(number), hash("block %d of %d".formatted(number, index)));
  }

  private static Hash32 hash(String text) {
    return Hash32.of(Keccak256.hash(text.getBytes(UTF_8)));
  }
}
