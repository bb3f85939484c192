package network.superblock.simulator.world;

import static java.time.temporal.ChronoUnit.SECONDS;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.CallerName;
import network.superblock.simulator.Dice;
import network.superblock.simulator.ethereum.Call;
import network.superblock.simulator.ethereum.Op;
import network.superblock.simulator.ethereum.Transaction;

/** They submit xTs and local transactions, take some back, and try a leg on its own. */
final class Users {

  private static final List<XtKind> GOOD =
      List.of(XtKind.values()).stream().filter(XtKind::isGood).toList();
  private static final long GAS = 100_000;

  private final World world;
  private final Dice dice;
  private final List<XtId> mustSettle = new ArrayList<>();
  private final Map<ChainId, List<Bytes>> locals = new TreeMap<>();
  private final Map<XtId, XtKind> kinds = new LinkedHashMap<>();
  private final Map<XtId, XtRequest> submitted = new HashMap<>();
  private final Map<XtId, CallerName> callers = new HashMap<>();
  private int number;

  Users(World world, Dice dice) {
    this.world = world;
    this.dice = dice;
  }

  /** Arranges everything that users do while faults last. */
  void beBusyUntil(int millis) {
    var plan = world.plan();
    for (var i = 0; i < plan.xts(); i++) {
      after(dice.between(0, millis), this::submit);
    }
    if (plan.xts() > 0 && dice.chance(0.4)) {
      after(dice.between(0, millis / 2), this::submitMany);
    }
    for (var rollup : world.rollups()) {
      for (var i = 0; i < plan.locals(); i++) {
        after(dice.between(0, millis), () -> sendLocal(rollup));
      }
    }
  }

  /** Submits xTs that nothing can keep from being settled any more. */
  void submitGoodOnes() {
    for (var i = 0; i < 2; i++) {
      var xt = request(dice.pick(GOOD), world.living());
      mustSettle.add(xt.id());
      submit(xt, Duration.ofMinutes(5));
    }
  }

  /**
   * Returns whether the xT names a rollup that is gone, or a suspended pair, which nobody resumes
   * here.
   */
  boolean isShutOut(XtId xt) {
    return world.invariants().isAnyPairBroken(chainsOf(xt))
        || !world.living().containsAll(chainsOf(xt));
  }

  Set<ChainId> chainsOf(XtId xt) {
    var request = submitted.get(xt);
    return request == null ? Set.of() : request.chains();
  }

  List<XtId> mustSettle() {
    return mustSettle;
  }

  /** The local transactions that {@code chain} was given; each gets executed. */
  List<Bytes> localsOf(ChainId chain) {
    return locals.getOrDefault(chain, List.of());
  }

  XtRequest request(XtKind kind, List<ChainId> chains) {
    var xt = kind.request(number++, chains, dice, world.stage().transactions());
    kinds.put(xt.id(), kind);
    return xt;
  }

  /** Signs an xT of a wallet that may have sent others. */
  XtRequest request(XtKind kind, List<ChainId> chains, Address wallet, long nonce) {
    var xt = kind.request(number++, wallet, nonce, chains, dice, world.stage().transactions());
    kinds.put(xt.id(), kind);
    return xt;
  }

  /** Returns the kind of each xT, except those whose legs were also sent alone. */
  Map<XtId, XtKind> kinds() {
    return kinds;
  }

  /** Fills bundles on one pair of rollups, at times with a bad xT among the good ones. */
  private void submitMany() {
    var pair = world.living().subList(0, 2);
    var count = dice.pick(List.of(3, 6, 10, 20));
    var bad = dice.between(0, 2 * count);
    for (var i = 0; i < count; i++) {
      var kind = dice.pick(i == bad ? List.of(XtKind.values()) : GOOD);
      submit(randomRequest(kind, pair), Duration.ofSeconds(10));
    }
  }

  /** Most bad xTs get past the planner, so that the sequencers must refuse them. */
  private XtRequest randomRequest(XtKind kind, List<ChainId> chains) {
    var xt = request(kind, chains);
    world.tell(xt.id() + " is of the kind " + kind);
    if (!kind.mayCommit() && dice.chance(0.75)) {
      world.liars().smuggle(xt, dice.pick(List.of(Liars.Smuggling.values())));
    }
    return xt;
  }

  /** Tries until the queue takes it. */
  void submit(XtRequest xt, Duration expiresIn) {
    if (!submitOnce(xt, dice.between(1, 100), expiresIn)) {
      after(300, () -> submit(xt, expiresIn));
    }
  }

  /** Submits the xT for a caller. Otherwise its first signer is a caller of its own. */
  void submitOnce(XtRequest xt, CallerName caller, int tip, Duration expiresIn) {
    callers.put(xt.id(), caller);
    submitOnce(xt, tip, expiresIn);
  }

  /** Submits the xT with the tip that ranks it. Returns false if the queue is down. */
  boolean submitOnce(XtRequest xt, int tip, Duration expiresIn) {
    submitted.put(xt.id(), xt);
    // A binding is part of the signed bytes, so a leg has it even while the queue is down.
    if (kinds.get(xt.id()) != XtKind.UNBOUND) {
      world.stage().transactions().markBound(xt);
    }
    return world.queue().run(() -> bindAndSubmit(xt, tip, expiresIn));
  }

  /** The simulated queue checks no binding, so the sequencers and the block store must. */
  private void bindAndSubmit(XtRequest xt, int tip, Duration lifetime) {
    var now = world.stage().clock().now();
    var deadline = now.plus(lifetime).truncatedTo(SECONDS);
    var kind = kinds.get(xt.id());
    if (kind != XtKind.UNBOUND) {
      world.stage().transactions().bind(xt, kind == XtKind.LATE ? Instant.EPOCH : deadline);
    }
    var signers =
        xt.transactions().stream()
            .flatMap(leg -> leg.transactions().stream())
            .map(raw -> world.stage().transactions().read(raw).sender())
            .distinct()
            .toList();
    var caller =
        callers.getOrDefault(xt.id(), new CallerName.IpAddress(signers.getFirst().toString()));
    world.xts().submit(xt, signers, caller, tip, Duration.between(now, deadline));
  }

  private void submit() {
    var kind = dice.chance(0.7) ? dice.pick(GOOD) : dice.pick(List.of(XtKind.values()));
    var xt = randomRequest(kind, world.living());
    submit(xt, Duration.ofSeconds(dice.between(5, 60)));
    if (dice.chance(0.1)) {
      after(dice.between(0, 4_000), () -> world.queue().run(() -> world.xts().cancel(xt.id())));
    }
    if (dice.chance(0.1)) {
      after(dice.between(0, 4_000), () -> sendLegAlone(xt));
    }
  }

  private void sendLegAlone(XtRequest xt) {
    kinds.remove(xt.id());
    for (var rollup : world.rollups()) {
      if (xt.chains().contains(rollup.chain())) {
        xt.transactionsOn(rollup.chain()).forEach(rollup.client()::offer);
      }
    }
  }

  void sendLocal(Rollup rollup, Op... ops) {
    var sent = locals.computeIfAbsent(rollup.chain(), _ -> new ArrayList<>());
    var call = new Call.Script(0, List.of(ops));
    var transaction = new Transaction(Transaction.account(0), sent.size(), GAS, call);
    var raw = world.stage().transactions().sign(transaction);
    sent.add(raw);
    world.invariants().offered(rollup.chain(), transaction);
    rollup.client().offer(raw);
  }

  private void after(long millis, Runnable action) {
    world.stage().clock().after(millis, action);
  }
}
