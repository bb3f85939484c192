package network.superblock.xtqueue.domain.scheduler.planning;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.SponsoredTxForm;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.BundleRound;
import network.superblock.protocol.planning.BundleRound.SignedLeg;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.queue.RequestLimits;
import network.superblock.protocol.scp.LegBudget;

/**
 * Predicts the mailbox messages of a bundle's xTs. The caller runs each simulation that {@link
 * #next} returns on an execution client, and passes the results in. Not thread-safe. See
 * docs/spec/queue.md, "Plans".
 *
 * <p>An xT has <i>converged</i> when it and all earlier xTs have run on each rollup with the latest
 * messages of the other legs. No later simulation can change its result, so the converged xTs,
 * minus the failed ones, always form a valid bundle.
 */
public final class BundlePlanner {

  /**
   * The simulations per rollup after which a bundle is truncated. A swap needs four if its messages
   * are not cached.
   */
  static final int ROUNDS = 6;

  /**
   * The most simulations of an xT per rollup, counted once the bundle's earlier xTs are planned.
   */
  static final int ROUNDS_PER_XT = 3;

  /** Size limit of a bundle, so that its offer, start and votes each fit in a Kafka record. */
  static final int FULL_BYTES = 512 * 1024;

  private static final int HEADER_BYTES = 160;
  private static final int DIGEST_BYTES = 80;

  /**
   * An xT to be planned into a bundle.
   *
   * @param after the bundle's xTs that hold its signers' earlier nonces
   * @param seeds the mailbox messages from its last simulation, used as an initial guess
   * @param passedSoloSimulation whether a trace has shown that no contract catches a failed mailbox
   *     read
   */
  public record Candidate(
      XtId id,
      XtRequest xt,
      Set<XtId> after,
      List<MailboxMessage> seeds,
      boolean passedSoloSimulation) {}

  /** The state on which a bundle is simulated: a rollup's next block, and that block's draft. */
  public record Base(AnnouncedBlock block, List<SignedLeg> draft) {

    /**
     * Hashes the next block's parent, timestamp, randomness and committed xTs. A sequencer compares
     * this hash with its own to detect a bundle that was planned on outdated state.
     */
    Hash32 hash() {
      var drafted = draft.stream().map(SignedLeg::xt).toList();
      return Bundle.baseOf(block.parent().hash(), block.timestamp(), block.randomness(), drafted);
    }
  }

  private record Member(Candidate candidate, Planner planner) {}

  /**
   * The lengths of the longest prefix of the bundle that a node ran, and the shortest it rejected.
   */
  private record Bisection(ChainId chain, int accepted, int refused) {}

  private final SortedMap<ChainId, Base> bases;
  private final Instant stopAt;
  private final List<Member> all;
  private final List<Member> batch;

  /**
   * Per rollup, the length of the bundle's prefix that is unchanged since it was simulated there.
   * The least recently simulated rollup comes first.
   */
  private final SequencedMap<ChainId, Integer> ran = new LinkedHashMap<>();

  private final List<XtId> failed = new ArrayList<>();

  /** The rounds that each xT has cost. A round counts for the first xT that has not converged. */
  private final Map<XtId, Integer> ownRounds = new HashMap<>();

  private final Set<XtId> overRoundLimit = new HashSet<>();
  private final Set<XtId> refusedAt = new HashSet<>();
  private Optional<Bisection> bisection = Optional.empty();
  private int rounds;

  /**
   * Creates a planner for a bundle of these xTs, in this order.
   *
   * @param stopAt when an xT that needs too many simulations is dropped even if it is alone
   */
  public BundlePlanner(List<Candidate> xts, SortedMap<ChainId, Base> bases, Instant stopAt) {
    var chains =
        xts.getFirst().xt().transactions().stream().map(TransactionRequest::chain).toList();
    this.bases = bases;
    this.stopAt = stopAt;
    this.all = xts.stream().map(it -> new Member(it, plannerOf(it, chains))).toList();
    this.batch = new ArrayList<>(all);
    chains.forEach(chain -> ran.put(chain, 0));
    // If earlier simulations have found the messages that all first legs send, simulate the other
    // legs first, because their replies are more likely to have changed.
    if (xts.stream().noneMatch(it -> it.seeds().isEmpty())) {
      ran.putLast(chains.getFirst(), 0);
    }
  }

  private static Planner plannerOf(Candidate candidate, List<ChainId> chains) {
    var planner = new Planner(chains, candidate.seeds());
    for (var leg : candidate.xt().transactions()) {
      // Admission has checked that only a call of the router precedes a sponsored transaction.
      if (SponsoredTxForm.hasSponsoredTx(leg.transactions())) {
        planner.assumeNoReads(leg.chain(), SponsoredTxForm.INDEX);
      }
    }
    return planner;
  }

  /** Returns the bundle's next simulation on one rollup, or empty once planning is complete. */
  public Optional<BundleRound> next(Instant now) {
    if (bisection.orElse(null) instanceof Bisection(var chain, var accepted, var refused)) {
      return Optional.of(round(chain, (accepted + refused) / 2));
    }
    removeFailed(_ -> false);
    var converged = countConverged();
    if (converged < batch.size()) {
      limitRounds(converged, now);
    }
    return ran.keySet().stream()
        .filter(chain -> countCurrent(chain) < batch.size())
        .findFirst()
        .map(this::round);
  }

  /**
   * Records the results of simulating the bundle on one rollup.
   *
   * @throws IllegalArgumentException unless there is one result for each leg
   */
  public void recordResults(BundleRound round, List<SimulatedLeg> responses) {
    if (responses.size() != round.legs().size()) {
      throw new IllegalArgumentException("the results do not fit the round");
    }
    if (bisection.isPresent()) {
      // A node that rejects a round of a single leg responds with a trace of that leg instead.
      if (responses.size() == 1 && responses.getFirst().traced()) {
        refused(round);
      } else {
        bisect(round.chain(), responses.size(), bisection.get().refused());
      }
      return;
    }
    rounds++;
    ownRounds.merge(batch.get(countConverged()).candidate().id(), 1, Integer::sum);
    for (var i = 0; i < batch.size(); i++) {
      var planner = batch.get(i).planner();
      planner.recordResult(planner.repetitionOf(round.chain()), responses.get(i));
    }
    ran.putLast(round.chain(), batch.size());
  }

  /**
   * Records that a node rejected a round without naming an xT. The next rounds then bisect the
   * bundle, to find its shortest prefix that the node rejects.
   */
  public void refused(BundleRound round) {
    bisect(round.chain(), bisection.map(Bisection::accepted).orElse(0), round.legs().size());
  }

  /** Narrows the search for a rejected leg. Once it is found, the bundle ends before its xT. */
  private void bisect(ChainId chain, int accepted, int refused) {
    bisection =
        Optional.of(new Bisection(chain, accepted, refused)).filter(_ -> refused > accepted + 1);
    if (bisection.isEmpty()) {
      failed.add(batch.get(accepted).candidate().id());
      refusedAt.add(failed.getLast());
      batch.subList(accepted, batch.size()).clear();
    }
  }

  private BundleRound round(ChainId chain) {
    return round(chain, batch.size());
  }

  private BundleRound round(ChainId chain, int length) {
    var legs = new ArrayList<SignedLeg>();
    for (var member : batch.subList(0, length)) {
      var round = member.planner().repetitionOf(chain);
      var transactions = member.candidate().xt().transactionsOn(chain);
      legs.add(
          new SignedLeg(member.candidate().id(), round.partners(), round.inbox(), transactions));
    }
    var base = requireNonNull(bases.get(chain));
    return new BundleRound(chain, base.block(), base.draft(), legs);
  }

  private int countCurrent(ChainId chain) {
    return (int)
        batch.stream()
            .limit(requireNonNull(ran.get(chain)))
            .takeWhile(member -> !member.planner().isStale(chain))
            .count();
  }

  private int countConverged() {
    return ran.keySet().stream().mapToInt(this::countCurrent).min().orElseThrow();
  }

  /**
   * Removes all failed xTs and their nonce successors at once, so that the remaining xTs are
   * simulated again only once.
   */
  private void removeFailed(Predicate<Member> mustLeave) {
    var converged = countConverged();
    var gone = new HashSet<XtId>();
    var staying = new ArrayList<Member>();
    for (var i = 0; i < batch.size(); i++) {
      var member = batch.get(i);
      var follows = !Collections.disjoint(gone, member.candidate().after());
      if (follows
          || member.planner().isOverBudget()
          || mustLeave.test(member)
          || (i < converged && hasFailed(member))) {
        gone.add(member.candidate().id());
        if (!follows) {
          failed.add(member.candidate().id());
        }
        ran.replaceAll((_, count) -> Math.min(count, staying.size()));
      } else {
        staying.add(member);
      }
    }
    batch.clear();
    batch.addAll(staying);
  }

  private static boolean hasFailed(Member member) {
    return member.planner().objection().isPresent()
        || (!member.candidate().passedSoloSimulation()
            && member.planner().hasTransactionWithoutMessage());
  }

  /**
   * Limits how often a bundle is simulated. An xT whose messages keep changing is dropped, unless
   * it is alone and time remains. The xTs before it, if any, then form the bundle. A bundle
   * simulated too often in total is also cut to the xTs whose messages are stable, but keeps at
   * least one, so that even the slowest machine makes progress.
   */
  private void limitRounds(int converged, Instant now) {
    var first = batch.get(converged);

    var isLong = ownRounds.getOrDefault(first.candidate().id(), 0) >= ROUNDS_PER_XT * ran.size();
    if (isLong) {
      overRoundLimit.add(first.candidate().id());
      if (batch.size() > 1 || !now.isBefore(stopAt)) {
        removeFailed(first::equals);
      }
    }
    if ((isLong && converged > 0) || rounds >= ROUNDS * ran.size()) {
      batch.subList(Math.min(Math.max(1, converged), batch.size()), batch.size()).clear();
    }
  }

  /**
   * Returns the planners of the bundle's xTs once there is no {@link #next} round. If the caller
   * makes one of them fail, {@link #next} removes its xT and may return further rounds.
   */
  public List<Planner> planners() {
    return batch.stream().map(Member::planner).toList();
  }

  /** Returns the planned bundle once all simulations are done; empty if every xT was dropped. */
  public Optional<Bundle> bundle() {
    var xts = new ArrayList<XtRequest>();
    var messages = new ArrayList<List<MailboxMessage>>();
    var logs = new TreeMap<ChainId, List<LogsDigest>>();
    var bytes = 0L;
    for (var member : batch.subList(0, countUnthrottled())) {
      var own = member.planner().messages();
      bytes += RequestLimits.sizeOf(member.candidate().xt());
      bytes += own.stream().mapToLong(message -> HEADER_BYTES + message.size()).sum();
      bytes += (long) DIGEST_BYTES * bases.size() * bases.size();
      if (bytes > FULL_BYTES && !xts.isEmpty()) {
        break;
      }
      xts.add(member.candidate().xt());
      messages.add(own);
      for (var chain : bases.keySet()) {
        var digest = member.planner().lastResultOf(chain).logs();
        logs.computeIfAbsent(chain, _ -> new ArrayList<>()).add(digest);
      }
    }
    var hashes = new TreeMap<ChainId, Hash32>();
    bases.forEach((chain, base) -> hashes.put(chain, base.hash()));
    return xts.isEmpty() ? Optional.empty() : Optional.of(new Bundle(xts, messages, hashes, logs));
  }

  /**
   * Counts how many xTs, from the start of the bundle, fit in the next blocks. A rollup's batcher
   * limits the bytes per block, and already committed xTs use some of them.
   */
  private int countUnthrottled() {
    var count = batch.size();
    for (var base : bases.entrySet()) {
      var remaining =
          base.getValue().block().policy().bytesOfXts() - bytesOf(base.getValue().draft());
      var legs = round(base.getKey()).legs();
      for (var index = 0; index < count; index++) {
        remaining -= bytesOf(List.of(legs.get(index)));
        count = remaining < 0 ? index : count;
      }
    }
    return count;
  }

  private static long bytesOf(List<SignedLeg> legs) {
    return legs.stream()
        .mapToLong(it ->
            LegPolicy.Size.of(it.partners().size(), it.inbox(), it.transactions()).totalBytes())
        .sum();
  }

  /**
   * Estimates the total gas limits of the xTs that fit in one block under every rollup's policy,
   * assuming they resemble the planned xTs. Requires a {@link #bundle}.
   */
  public long fullBlockGasLimits() {
    var limits = batch.stream().mapToLong(it -> LegBudget.gasLimitOf(it.candidate().xt())).sum();
    var times =
        bases.entrySet().stream()
            .mapToDouble(it -> timesThatFit(it.getKey(), it.getValue().block()));
    return Math.max(0, (long) (limits * times.min().orElseThrow()));
  }

  private double timesThatFit(ChainId chain, AnnouncedBlock block) {
    return Math.min(
        (double) block.policy().gasOfXts(block.gasLimit()) / gasUsedOn(chain),
        (double) block.policy().bytesOfXts() / bytesOf(round(chain).legs()));
  }

  private long gasUsedOn(ChainId chain) {
    var gas = CoordinatorCost.END_GAS;
    for (var member : batch) {
      var round = member.planner().repetitionOf(chain);
      var results = member.planner().lastResultOf(chain).transactions();
      gas += CoordinatorCost.beginGas(round.partners().size(), round.inbox());
      gas += results.stream().mapToLong(SimulatedLeg.CallResult::gasUsed).sum();
    }
    return gas;
  }

  /**
   * Returns the xTs that failed in the bundle's simulation. Each must be simulated alone, since
   * another xT may be the cause.
   */
  public List<XtId> failed() {
    return List.copyOf(failed);
  }

  /** Returns whether a node ran the xTs before this one, and rejected the round with it. */
  public boolean wasRefusedAt(XtId xt) {
    return refusedAt.contains(xt);
  }

  /** Returns whether an xT's messages still changed after the allowed number of simulations. */
  public boolean exceededRoundLimit(XtId xt) {
    return overRoundLimit.contains(xt);
  }

  /** Returns the messages that each xT last wrote, as the initial guess for its next plan. */
  public Map<XtId, List<MailboxMessage>> seeds() {
    var seeds = new LinkedHashMap<XtId, List<MailboxMessage>>();
    all.forEach(member -> seeds.put(member.candidate().id(), member.planner().seeds()));
    return seeds;
  }

  /** Returns how many simulations the bundle's planning has completed, over all rollups. */
  public int rounds() {
    return rounds;
  }
}
