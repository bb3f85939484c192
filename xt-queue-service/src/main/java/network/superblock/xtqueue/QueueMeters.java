package network.superblock.xtqueue;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.service.postgres.LeaderElection;
import network.superblock.xtqueue.admission.AdmissionResult;
import network.superblock.xtqueue.domain.status.XtTransition;
import network.superblock.xtqueue.postgres.ReportRepository;
import network.superblock.xtqueue.postgres.ReportRepository.Depth;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** The queue's metrics. Thread-safe. */
@Component
public final class QueueMeters {

  private static final Duration SECOND = Duration.ofSeconds(1);

  /** A bundle simulation that takes longer than this is counted as slow in the metrics. */
  private static final Duration SLOW_ROUND = Duration.ofSeconds(1);

  private final MeterRegistry meters;
  private final InstantSource clock;
  private final Mono<Depth> depthQuery;
  private volatile Depth lastDepth = new Depth(0, null);

  QueueMeters(
      MeterRegistry meters,
      InstantSource clock,
      ReportRepository reports,
      LeaderElection election) {
    this.meters = meters;
    this.clock = clock;
    this.depthQuery = reports.depth().timeout(SECOND).onErrorComplete().cache(SECOND);
    Gauge.builder("superblock.queue.depth", () -> depth().waiting())
        .description("xTs that wait to be started")
        .register(meters);
    Gauge.builder("superblock.queue.oldest", this::ageOfOldest)
        .description("How long the oldest queued xT has waited")
        .baseUnit("seconds")
        .register(meters);
    Gauge.builder("superblock.queue.leads", () -> election.isLeader() ? 1 : 0)
        .description("1 at the replica that applies the log and writes offers")
        .register(meters);
    meters.counter("superblock.queue.events", "event", "expired");
  }

  void recordAdmission(AdmissionResult response) {
    var result =
        switch (response) {
          case AdmissionResult.Queued _ -> "queued";
          case AdmissionResult.AlreadyKnown _ -> "known";
          case AdmissionResult.Refused refused -> tag(refused.reason().name());
        };
    meters.counter("superblock.queue.admissions", "result", result).increment();
  }

  public void simulated(String result) {
    meters.counter("superblock.queue.simulations", "result", tag(result)).increment();
  }

  /** Counts one execution of one leg for a user's simulation or quote. */
  public void userRoundRan() {
    meters.counter("superblock.queue.quote.rounds").increment();
  }

  void recordTransition(XtTransition transition) {
    meters.counter("superblock.queue.events", "event", tag(transition.name())).increment();
  }

  void offered(boolean covered) {
    meters.counter("superblock.queue.offers", "covered", String.valueOf(covered)).increment();
  }

  /** Counts a simulation of a single xT outside any bundle, by result. */
  public void soloSimulationEnded(String result) {
    meters.counter("superblock.queue.solo.simulations", "result", result).increment();
  }

  /** Records the total time taken to plan one bundle. */
  public void planned(Duration time, boolean responded) {
    var result = responded ? "responded" : "no_response";
    meters.timer("superblock.queue.plans", "result", result).record(time);
  }

  /** Counts a bundle simulation that an execution client completed or rejected. */
  public void roundRan(ChainId chain, boolean responded, Duration took) {
    var isSlow = took.compareTo(SLOW_ROUND) > 0;
    var result = isSlow ? "slow" : responded ? "responded" : "refused";
    meters
        .counter("superblock.queue.plan.rounds", "chain", chain.toString(), "result", result)
        .increment();
  }

  /** Counts, per rollup, whether its vote on a bundle matched the queue's simulation. */
  void decided(Decision decision) {
    switch (decision) {
      case Decision.Commit(var votes) -> votes.keySet().forEach(chain -> voted(chain, "confirmed"));
      case Decision.Abort(Decision.AbortReason.VotedDown(var chain, var refusal), _) -> {
        if (refusal.cause() == VoteRefusal.Cause.STALE_PLAN) {
          voted(chain, "stale");
        } else if (!refusal.isTransient()) {
          voted(chain, "contradicted");
        }
      }
      case Decision.Abort _ -> {}
    }
  }

  private void voted(ChainId chain, String result) {
    meters
        .counter("superblock.queue.plan.votes", "chain", chain.toString(), "result", result)
        .increment();
  }

  /** Counts a lookup of the nonces and balances of one xT's signers on a rollup. */
  public void accountsRead(ChainId chain, boolean responded) {
    var result = responded ? "responded" : "no_response";
    meters
        .counter("superblock.queue.account.reads", "chain", chain.toString(), "result", result)
        .increment();
  }

  /** Counts a call to the node that simulates a rollup's legs, by result. */
  public void recordPlanningCall(ChainId chain, String result) {
    meters
        .counter("superblock.queue.planning.calls", "chain", chain.toString(), "result", result)
        .increment();
  }

  void cancelled(long offers) {
    meters.counter("superblock.queue.cancellations").increment((double) offers);
  }

  /** Queries the queue depth when metrics are scraped. Keeps the last value during an outage. */
  private Depth depth() {
    depthQuery.blockOptional().ifPresent(depth -> lastDepth = depth);
    return lastDepth;
  }

  private double ageOfOldest() {
    var oldest = depth().oldest();
    return oldest == null ? 0 : Duration.between(oldest, clock.instant()).toMillis() / 1000.0;
  }

  private static String tag(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
