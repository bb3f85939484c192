package network.superblock.simulator.queue;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.CallerName;
import network.superblock.xtqueue.domain.mempool.Reputation;
import network.superblock.xtqueue.domain.mempool.ReputationBook;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.CandidateQuery;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WaitingXt;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WindowXt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Takes {@link MemoryQueueStore} and the queue's Postgres store through the same random histories.
 * After each step, they must show the scheduler the same xTs, ranks and reputation.
 */
@Timeout(600)
@Tag("acceptance")
class QueueStoreContractIT {

  private static final int STEPS = 150;
  private static final ChainId A = new ChainId(1);
  private static final ChainId B = new ChainId(2);
  private static final ChainId C = new ChainId(3);
  private static final List<SortedSet<ChainId>> GROUPS = List.of(chains(A, B), chains(B, C));
  private static final List<Address> USERS =
      Stream.of("aa", "bb", "cc").map(it -> Address.fromHex(it.repeat(20))).toList();
  private static final List<CallerName> CALLERS =
      List.of(
          new CallerName.IpAddress("10.0.0.1"),
          new CallerName.IpAddress("10.0.0.2"),
          new CallerName.ApiKey("app"));
  private static final List<AbortReason> REASONS =
      List.of(
          new AbortReason.CutOff(),
          votedDown(VoteRefusal.Cause.EXECUTION_FAILED),
          votedDown(VoteRefusal.Cause.NONCE_TOO_HIGH),
          votedDown(VoteRefusal.Cause.TOO_SLOW),
          votedDown(VoteRefusal.Cause.DEADLINE_PASSED));

  /** Each leg's gas limit. The memory store assumes that a leg uses two thirds of it. */
  private static final long GAS = 300_000;

  @AutoClose private static final PostgresQueueTables POSTGRES = new PostgresQueueTables();

  @Test
  void bothStoresBehaveAlike() {
    var seen = new TreeSet<String>();
    for (var seed = 1; seed <= 2; seed++) {
      POSTGRES.clear();
      new History(seed, seen).run();
    }

    assertThat(seen)
        .as("the statuses that the histories reach")
        .contains(
            "QUEUED",
            "STARTED",
            "CANCELLING",
            "CANCELLED",
            "ABORTED",
            "EXPIRED",
            "COMMITTED",
            "INCLUDED",
            "SETTLED",
            "PUBLISHED",
            "FINALIZED");
  }

  private static final class History {

    private final MemoryQueueStore memory = new MemoryQueueStore();
    private final long seed;
    private final Random random;
    private final Set<String> seen;
    private final List<XtId> admitted = new ArrayList<>();
    private final List<SlotRecord.StartSc> committed = new ArrayList<>();
    private final List<SlotRecord.Outcome.Built> unfinalized = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Set<ChainPair> suspended = Set.of();
    private long superblock;
    private int step;

    History(long seed, Set<String> seen) {
      this.seed = seed;
      this.random = new Random(seed);
      this.seen = seen;
    }

    void run() {
      var earned =
          Map.of(
              new ReputationBook.Key(USERS.getFirst(), GROUPS.getFirst()),
              new Reputation(10 * GAS),
              new ReputationBook.Key(USERS.getLast(), GROUPS.getLast()),
              new Reputation(3 * GAS));
      onBoth(store -> store.grant(earned));
      openSlot();
      while (admitted.isEmpty()) {
        admit();
      }
      List<Runnable> steps =
          List.of(
              this::admit,
              this::admit,
              this::admit,
              this::offer,
              this::offer,
              this::vote,
              this::vote,
              this::cancel,
              this::failAlone,
              this::openSlot,
              this::settle,
              this::publish,
              () -> onBoth(store -> store.expire(now)));
      for (step = 0; step < STEPS; step++) {
        now = now.plusSeconds(1);
        pick(steps).run();
        compare();
      }
    }

    private void admit() {
      var chains = pick(GROUPS);
      if (suspended.containsAll(ChainPair.among(chains))) {
        return;
      }
      var tip = BigInteger.TEN.pow(random.nextInt(12));
      var call =
          Transaction.call(
              admitted.size(), GAS, new Wei(tip), new Wei(tip), USERS.getFirst(), Bytes.EMPTY);
      var key = SigningKey.fromHex("01".repeat(32));
      var xt =
          new XtRequest(
              chains.stream()
                  .map(chain ->
                      new TransactionRequest(
                          chain, List.of(SignedTransaction.sign(call, key, chain).raw())))
                  .toList());
      var signers = Stream.of(pick(USERS), pick(USERS)).distinct().sorted().toList();
      var caller = pick(CALLERS);
      var expiresAt = now.plusSeconds(random.nextInt(5, 90));
      admitted.add(xt.id());
      onBoth(store -> store.admit(xt, signers, caller, tip, now, expiresAt));
    }

    /** Marks some candidates, and one xT that may be none. */
    private void offer() {
      var queries = queries(2, List.of());
      var ids =
          new ArrayList<>(memory.candidates(queries, now).stream().map(WaitingXt::id).toList());
      ids.add(pick(admitted));
      same("mark", store -> store.mark(ids, slot()));
    }

    /** Starts a bundle of offered xTs, which a user may cancel meanwhile, and decides it. */
    private void vote() {
      var chains = pick(GROUPS);
      var xts =
          memory.offered(slot()).stream()
              .map(WindowXt::request)
              .filter(xt -> xt.chains().equals(chains))
              .limit(3)
              .toList();
      if (xts.isEmpty()) {
        return;
      }
      var start =
          new SlotRecord.StartSc(new InstanceId(slot(), memory.openSlot().next()), Bundle.of(xts));
      var ids = start.bundle().ids();
      apply(start);
      if (random.nextInt(4) == 0) {
        var cancelled = pick(ids);
        onBoth(store -> store.cancel(cancelled, now));
      }
      if (random.nextBoolean()) {
        var blamed = random.nextBoolean() ? List.of(pick(ids)) : List.<XtId>of();
        apply(
            new SlotRecord.Decided(
                start.instance(), ids, new Decision.Abort(pick(REASONS), blamed)));
        return;
      }
      chains.forEach(chain -> apply(candidateOf(start, chain)));
      apply(new SlotRecord.Decided(start.instance(), ids, new Decision.Commit(new TreeMap<>())));
      committed.add(start);
    }

    private BlockVerdict candidateOf(SlotRecord.StartSc start, ChainId chain) {
      var used =
          List.of(new LegResult.TransactionResult(Hash32.ZERO, GAS * 2 / 3, List.of(), false));
      var results =
          start.bundle().ids().stream()
              .map(id -> new LegResult(start.instance(), id, used))
              .toList();
      return new BlockVerdict.CandidateAccepted(
          chain,
          start.instance(),
          new VoteNumber(1),
          Hash32.ZERO,
          Digests.NONE,
          BlockVerdict.CheckedBy.EVIDENCE,
          results);
    }

    private void cancel() {
      var xt = recent();
      onBoth(store -> store.cancel(xt, now));
    }

    private void failAlone() {
      var xt = recent();
      onBoth(store -> store.abort(xt, votedDown(VoteRefusal.Cause.EXECUTION_FAILED), now));
    }

    /** Opens the next slot, sometimes without a rollup or with a suspended pair. */
    private void openSlot() {
      var heads = new TreeMap<ChainId, BlockRef>();
      (random.nextInt(5) == 0 ? chains(A, B) : chains(A, B, C))
          .forEach(chain -> heads.put(chain, new BlockRef(new BlockNumber(0), Hash32.ZERO)));
      suspended = random.nextInt(5) == 0 ? Set.of(new ChainPair(A, B)) : Set.of();
      var pairs = new TreeMap<ChainPair, SortedSet<ChainId>>();
      suspended.forEach(pair -> pairs.put(pair, chains()));
      var empty = Ledger.genesis(Hash32.ZERO);
      var ledger =
          new Ledger(
              empty.number(),
              empty.hash(),
              empty.built(),
              empty.sealed(),
              empty.closed(),
              empty.rollups(),
              empty.unsettled(),
              empty.rollBacks(),
              pairs,
              empty.commits(),
              new TreeMap<>());
      apply(
          new SlotRecord.StartSlot(
              new SlotOpening(
                  slot().next(),
                  SlotOpening.VERSION,
                  heads,
                  new L1BlockRef(0, Hash32.ZERO),
                  InputOffsets.NONE,
                  ledger)));
    }

    /** Puts the committed xTs into blocks, and those into a superblock. */
    private void settle() {
      superblock++;
      var hash = Hash32.fromHex("%064x".formatted(superblock));
      var head = new ChainHead(new BlockNumber(superblock), hash, now, MailboxRoots.EMPTY);
      for (var chain : chains(A, B, C)) {
        var instances =
            committed.stream()
                .filter(it -> it.bundle().concerns(chain))
                .map(SlotRecord.StartSc::instance)
                .toList();
        apply(
            new BlockVerdict.Accepted(
                chain, head, Hash32.ZERO, instances, BlockVerdict.CheckedBy.EVIDENCE));
      }
      var bundles = new TreeMap<InstanceId, CommittedBundle>();
      committed.forEach(it ->
          bundles.put(it.instance(), new CommittedBundle(it.bundle().ids(), it.bundle().chains())));
      committed.clear();
      var built =
          new SlotRecord.Outcome.Built(
              new SuperblockNumber(superblock),
              hash,
              Hash32.ZERO,
              new TreeMap<>(Map.of(A, head)),
              bundles);
      apply(new SlotRecord.SlotClosed(slot(), built, chains()));
      unfinalized.add(built);
    }

    private void publish() {
      if (unfinalized.isEmpty()) {
        return;
      }
      var built = unfinalized.getFirst();
      var block = new L1BlockRef(1, Hash32.ZERO);
      apply(
          new SuperblockStatus.Included(built.number(), built.hash(), slot(), Hash32.ZERO, block));
      if (random.nextInt(3) == 0) {
        apply(new SuperblockStatus.Reorged(built.number(), built.hash()));
      } else {
        apply(
            new SuperblockStatus.Finalized(
                built.number(), built.hash(), slot(), Hash32.ZERO, block));
        unfinalized.removeFirst();
      }
    }

    private void apply(ProtocolMessage record) {
      same(
          "changes",
          store ->
              store.update(record, now).stream()
                  .map(change ->
                      List.of(
                          change.after().id(),
                          change.after().status().statusName(),
                          change.after().offeredIn()))
                  .collect(toSet()));
      compare();
    }

    private void compare() {
      seen.addAll(same("statuses", QueueTables::statusNames).values());
      same("open slot", QueueTables::openSlot);
      same("offered", store -> store.offered(slot()));
      same("to cancel", store -> Set.copyOf(store.toCancel(slot())));
      var without = random.nextBoolean() ? List.of(pick(CALLERS).value()) : List.<String>of();
      var queries = queries(random.nextInt(1, 6), without);
      same(
          "candidates",
          store ->
              store.candidates(queries, now).stream()
                  .sorted(Comparator.comparing(xt -> xt.id().toString()))
                  .toList());
    }

    private <T> T same(String what, Function<QueueTables, T> call) {
      var expected = call.apply(POSTGRES);
      assertThat(call.apply(memory))
          .as("%s in step %d of seed %d", what, step, seed)
          .isEqualTo(expected);
      return expected;
    }

    private void onBoth(Consumer<QueueTables> call) {
      call.accept(POSTGRES);
      call.accept(memory);
    }

    private Slot slot() {
      return memory.openSlot().slot();
    }

    private XtId recent() {
      return pick(admitted.subList(Math.max(0, admitted.size() - 8), admitted.size()));
    }

    private <T> T pick(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }
  }

  private static List<CandidateQuery> queries(int capacity, List<String> without) {
    var queries = new ArrayList<CandidateQuery>();
    for (var chain : chains(A, B, C)) {
      for (var covered : List.of(true, false)) {
        for (var anonymous : List.of(true, false)) {
          queries.add(new CandidateQuery(chain, covered, anonymous, capacity, without));
        }
      }
    }
    return queries;
  }

  private static AbortReason votedDown(VoteRefusal.Cause cause) {
    return new AbortReason.VotedDown(B, new VoteRefusal(cause, ""));
  }

  private static SortedSet<ChainId> chains(ChainId... chains) {
    return new TreeSet<>(List.of(chains));
  }
}
