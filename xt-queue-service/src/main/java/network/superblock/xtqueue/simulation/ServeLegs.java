package network.superblock.xtqueue.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.superblock.api.xt.TransactionPosition;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.api.xt.XtQuote;
import network.superblock.api.xt.XtReason;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.queue.RequestLimits;
import network.superblock.protocol.scp.MessageChecks;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;
import network.superblock.xtqueue.xt.XtReasons;

/**
 * Adds a leg to a user's unsigned xT for each other rollup that the xT calls. An added leg executes
 * the incoming calls through the router contract's {@code serve}, and is extended whenever the
 * simulation finds another call. Does no I/O, and is not thread-safe. See docs/apps/submit.md,
 * "Calls between rollups".
 */
final class ServeLegs implements Simulation.Legs {

  /**
   * An order whose minimum output an added leg checks.
   *
   * @param chain the rollup that executes the order
   * @param orders the version of {@code Orders} that executes it, and alone can read its messages
   */
  record Origin(ChainId chain, Address orders) {}

  static final int MAX_ADDED = XtQuote.MAX_ADDED_LEGS;

  /** The type bytes of the mailbox messages that carry a cross-rollup call: Call and Post. */
  private static final Set<Byte> CALLS = Set.of((byte) 0, (byte) 2);

  private static final Bytes SECOND_TRANSACTION =
      Keccak256.hash(Bytes.of("OneTransactionPerRollup(uint256)".getBytes(US_ASCII)))
          .bytes()
          .slice(0, 4);

  private final Map<ChainId, UnsignedLeg> given = new LinkedHashMap<>();
  private final Optional<Address> signer;
  private final Address mailbox;
  private final Address router;
  private final Predicate<ChainId> isActive;
  private final ViewCalls views;

  /** For each rollup that the xT calls, the rollup that each incoming call is from, in order. */
  private final SortedMap<ChainId, List<ChainId>> callers = new TreeMap<>();

  /** For each rollup that checks an order's minimum output, where the order came from. */
  private final Map<ChainId, Origin> origins = new HashMap<>();

  /** The calls that need a view call's result from another rollup, and so revert outside an xT. */
  private final Set<UnsignedCall> needingViews = Collections.newSetFromMap(new IdentityHashMap<>());

  ServeLegs(UnsignedXt xt, Address mailbox, Predicate<ChainId> isActive) {
    xt.legs().forEach(leg -> given.put(leg.chainId(), leg));
    this.signer = Optional.ofNullable(xt.serveFrom());
    this.mailbox = mailbox;
    this.router = CallRouterContract.address(mailbox);
    this.isActive = isActive;
    this.views = new ViewCalls(router);
  }

  /** Returns the user's legs in order, then the legs added for called rollups, by chain ID. */
  List<UnsignedLeg> all() {
    return Stream.concat(given.keySet().stream(), callers.keySet().stream())
        .map(this::legOn)
        .toList();
  }

  @Override
  public SimulateLegRequest request(Round round, AnnouncedBlock block) {
    return SimulateLegRequest.unsigned(round, block, callsOn(round.chain()));
  }

  /**
   * Returns the calls to simulate for a rollup's leg, including those added automatically so far.
   */
  List<SimulateLegRequest.Call> callsOn(ChainId chain) {
    return legOn(chain).calls().stream()
        .map(call -> LegPreparation.toSimulate(call, LegPreparation.ownGas(call)))
        .toList();
  }

  private UnsignedLeg legOn(ChainId chain) {
    var leg = given.containsKey(chain) ? given.get(chain) : added(chain);
    return signer
        .map(it -> new UnsignedLeg(chain, views.before(leg.calls(), chain, it)))
        .orElse(leg);
  }

  private UnsignedLeg added(ChainId chain) {
    var call = serveCall(mailbox, signer.orElseThrow(), callersOf(chain), originOf(chain));
    return new UnsignedLeg(chain, List.of(call));
  }

  /** Returns the rollup that each call to an added leg is from, in order. */
  List<ChainId> callersOf(ChainId chain) {
    return List.copyOf(requireNonNull(callers.get(chain)));
  }

  /** Returns the order whose minimum output an added leg checks, if it checks one. */
  Optional<Origin> originOf(ChainId chain) {
    return Optional.ofNullable(origins.get(chain));
  }

  boolean hasViews() {
    return !views.isEmpty();
  }

  /** Builds the only call of an added leg, from its {@link #callersOf} and {@link #originOf}. */
  static UnsignedCall serveCall(
      Address mailbox, Address signer, List<ChainId> callers, Optional<Origin> origin) {
    return origin.isEmpty()
        ? UnsignedCall.of(
            signer, CallRouterContract.address(mailbox), CallRouterContract.serve(callers))
        : UnsignedCall.of(
            signer, origin.get().orders(), OrdersContract.serve(origin.get().chain(), callers));
  }

  @Override
  public void recordResult(Planner planner, Round round, SimulatedLeg response) {
    var partners = new TreeSet<>(round.partners());
    for (var peer : reachedWithoutLeg(round.chain(), response)) {
      if (mayAdd(peer)) {
        callers.put(peer, new ArrayList<>());
        partners.add(peer);
        planner.runAgain(peer);
      }
    }
    var askedMore = askForViews(planner, round.chain(), response);
    planner.recordResult(
        new Round(round.chain(), partners, round.inbox(), round.traced()), response);
    if (askedMore) {
      planner.runAgain(round.chain());
    } else if (!partners.equals(round.partners()) && planner.hasSucceeded(round.chain())) {
      // The xT has gained a rollup since this leg was simulated. Simulate the leg again, because
      // the mailbox's gas use depends on which rollups take part.
      planner.runAgain(round.chain());
    }
    callers.forEach((chain, served) -> serveNextCall(planner, chain, served));
    // Append the call that checks an order's minimum output only once all legs succeed. It must run
    // last, because any earlier call may still deliver tokens.
    if (all().stream().allMatch(leg -> planner.hasSucceeded(leg.chainId()))) {
      callers.keySet().forEach(chain -> checkMinimum(planner, chain));
    }
  }

  /**
   * Adds to the xT the read-only calls to other rollups whose results a simulated leg lacked.
   * Returns true if any is new.
   */
  private boolean askForViews(Planner planner, ChainId requester, SimulatedLeg response) {
    var missingViews = ViewCalls.missingViewsIn(response);
    if (!missingViews.isEmpty()
        && response.result() instanceof SimulationResult.Failed(var refusal)
        && !refusal.detail().startsWith(MessageChecks.CAUGHT)) {
      refusal
          .transaction()
          .flatMap(it -> callAt(requester, it.index()))
          .ifPresent(needingViews::add);
    }
    var askedMore = false;
    for (var request : missingViews) {
      var peer = request.chain();
      var hasLeg = hasLeg(peer);
      if (signer.isPresent()
          && given.containsKey(requester)
          && (hasLeg || mayAdd(peer))
          && views.add(requester, request)) {
        if (!hasLeg) {
          callers.put(peer, new ArrayList<>());
        }
        planner.runAgain(peer);
        askedMore = true;
      }
    }
    if (askedMore) {
      // A call that only makes views emits no mailbox event. It needs no trace for that, because
      // the second run reveals a hidden read.
      planner.assumeNoReads(requester, legOn(requester).calls().size());
    }
    return askedMore;
  }

  /**
   * Returns whether a transaction needs the result of a view call to another rollup, and so cannot
   * run outside its xT.
   */
  boolean needsAView(TransactionPosition position) {
    return callAt(position.chainId(), position.index()).filter(needingViews::contains).isPresent();
  }

  private Optional<UnsignedCall> callAt(ChainId chain, int index) {
    return legOn(chain).calls().stream().skip(index).findFirst();
  }

  private boolean mayAdd(ChainId peer) {
    return signer.isPresent()
        && isActive.test(peer)
        && callers.size() < MAX_ADDED
        && given.size() + callers.size() < RequestLimits.MAX_CHAINS;
  }

  /**
   * Extends a leg so that it executes the next call from another rollup, and simulates it again. A
   * leg that still awaits the result of its own outgoing call needs no extension, because the
   * router executes incoming calls during that wait.
   */
  private void serveNextCall(Planner planner, ChainId chain, List<ChainId> served) {
    var call = planner.unreadBy(chain).stream().filter(this::isCall).findFirst();
    if (call.isPresent() && (served.isEmpty() || planner.hasSucceeded(chain))) {
      served.add(call.get().header().source());
      planner.runAgain(chain);
    }
  }

  private void checkMinimum(Planner planner, ChainId chain) {
    var minimum = planner.unreadBy(chain).stream().filter(this::isMinimum).findFirst();
    if (minimum.isPresent() && !origins.containsKey(chain)) {
      var header = minimum.get().header();
      origins.put(chain, new Origin(header.source(), header.sender()));
      planner.runAgain(chain);
    }
  }

  /** Returns why the simulated xT would abort, with advice if a cross-rollup call is the cause. */
  Optional<XtReason> objection(Planner planner) {
    return planner.objection().map(reason -> withAdvice(planner, reason));
  }

  private XtReason withAdvice(Planner planner, AbortReason reason) {
    if (reason instanceof AbortReason.VotedDown(var chain, var refusal)) {
      var advised = advice(planner, chain, refusal).map(refusal::withDetail).orElse(refusal);
      return XtReasons.of(new AbortReason.VotedDown(chain, advised));
    }
    // If nobody waits for an unserved call, as after a post, all legs succeed.
    return reason instanceof AbortReason.MailboxMismatch mismatch
        ? unservedCall(planner)
            .map(advice -> XtReasons.of(mismatch, advice))
            .orElseGet(() -> XtReasons.of(reason))
        : XtReasons.of(reason);
  }

  private Optional<String> advice(Planner planner, ChainId chain, VoteRefusal refusal) {
    if (refusal.cause() == VoteRefusal.Cause.WRITE_TO_NON_PARTICIPANT) {
      return reachedWithoutLeg(chain, planner.lastResultOf(chain)).stream()
          .findFirst()
          .map(this::whyNotAdded);
    }
    if (refusal.cause() == VoteRefusal.Cause.MESSAGE_MISSING) {
      return unservedCall(planner);
    }
    var data = refusal.revertData();
    if (!CallRouterContract.missingViewsIn(data).isEmpty()) {
      return Optional.of(
          "it lacks the result of a remote view call; with serveFrom, one leg gets up to %d views from active rollups"
              .formatted(CallRouterContract.MAX_VIEW_REQUESTS));
    }
    return data.size() >= 4 && data.slice(0, 4).equals(SECOND_TRANSACTION)
        ? Optional.of(
            "two transactions of the leg call the same rollup; make both calls in one"
                + " transaction, or send two xTs")
        : Optional.empty();
  }

  private String whyNotAdded(ChainId peer) {
    if (signer.isEmpty()) {
      return "it calls chain %s, which has no leg; set serveFrom to have that leg added"
          .formatted(peer);
    }
    return isActive.test(peer)
        ? "it calls chain %s, but at most %d legs are added; give the other legs yourself"
            .formatted(peer, MAX_ADDED)
        : "it calls chain %s, which is not an active rollup of this network".formatted(peer);
  }

  private Optional<String> unservedCall(Planner planner) {
    var calls =
        all().stream()
            .flatMap(leg -> planner.unreadBy(leg.chainId()).stream())
            .filter(this::isCall);
    for (var call : calls.toList()) {
      var from = call.header().source();
      var to = call.header().destination();
      var cycle = cycleClosedBy(planner, from, to);
      if (waitsThroughOthers(planner, to, from)) {
        return Optional.of(
            "%schain %s calls chain %s, which waits for a third rollup; return a result, and let chain %s go on from there"
                .formatted(cycle, from, to, to));
      }
      if (given.containsKey(to) && planner.hasSucceeded(to)) {
        return Optional.of(
            "%sthe leg of chain %s does not serve a call from chain %s; add the router's serve to that leg, or %s"
                .formatted(
                    cycle,
                    to,
                    from,
                    cycle.isEmpty()
                        ? "leave the leg out and set serveFrom"
                        : "return a result and go on from there"));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a clause that names the cycle which a call closes, or an empty text if it closes none.
   */
  private String cycleClosedBy(Planner planner, ChainId from, ChainId to) {
    var paths = new HashMap<>(Map.of(to, to.toString()));
    var open = new ArrayDeque<>(List.of(to));
    while (!open.isEmpty()) {
      var caller = open.remove();
      for (var call : writtenIn(planner.lastResultOf(caller)).filter(this::isCall).toList()) {
        var callee = call.header().destination();
        if (hasLeg(callee)
            && paths.putIfAbsent(callee, paths.get(caller) + " -> " + callee) == null) {
          open.add(callee);
        }
      }
    }
    return paths.containsKey(from)
        ? "the calls form the cycle %s -> %s, and ".formatted(paths.get(from), to)
        : "";
  }

  private boolean hasLeg(ChainId chain) {
    return given.containsKey(chain) || callers.containsKey(chain);
  }

  private static boolean waitsThroughOthers(Planner planner, ChainId waiter, ChainId last) {
    var seen = new HashSet<ChainId>();
    var next = planner.awaitedBy(waiter).map(MailboxHeader::source);
    while (next.isPresent() && !next.get().equals(last) && seen.add(next.get())) {
      next = planner.awaitedBy(next.get()).map(MailboxHeader::source);
    }
    return !seen.isEmpty() && next.equals(Optional.of(last));
  }

  private static Stream<MailboxMessage> writtenIn(SimulatedLeg response) {
    return switch (response.result()) {
      case SimulationResult.Succeeded succeeded -> succeeded.written().stream();
      case SimulationResult.MissingMessage missing -> missing.written().stream();
      case SimulationResult.Failed _ -> Stream.empty();
    };
  }

  private List<ChainId> reachedWithoutLeg(ChainId chain, SimulatedLeg response) {
    return writtenIn(response)
        .filter(message -> message.header().source().equals(chain))
        .filter(message -> isCall(message) || isMinimum(message))
        .map(message -> message.header().destination())
        .filter(peer -> !hasLeg(peer))
        .distinct()
        .toList();
  }

  private boolean isCall(MailboxMessage message) {
    return isBetween(router, message)
        && message.header().label().isEmpty()
        && !message.data().isEmpty()
        && CALLS.contains(message.data().get(0));
  }

  private boolean isMinimum(MailboxMessage message) {
    return AppContracts.all(mailbox).stream().anyMatch(it -> isBetween(it.orders(), message));
  }

  private static boolean isBetween(Address contract, MailboxMessage message) {
    var header = message.header();
    return header.sender().equals(contract) && header.receiver().equals(contract);
  }
}
