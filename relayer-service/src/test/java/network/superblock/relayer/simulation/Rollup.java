package network.superblock.relayer.simulation;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.escrow.EscrowEffect;
import network.superblock.relayer.domain.escrow.EscrowEvent.Escrow;
import network.superblock.relayer.domain.escrow.EscrowInput;
import network.superblock.relayer.domain.escrow.EscrowInput.Inspected;
import network.superblock.relayer.domain.escrow.EscrowInput.Inspection;
import network.superblock.relayer.domain.escrow.EscrowInput.NotInspected;
import network.superblock.relayer.domain.escrow.EscrowInput.Receipt;
import network.superblock.relayer.domain.escrow.Refund;
import network.superblock.relayer.domain.escrow.RefundCost;

/** A rollup with {@code Orders}, a mempool, reorgs, fee spikes and pruned logs. */
final class Rollup {

  static final ChainId CHAIN = new ChainId(1);
  static final long BASE_FEE = 100;
  private static final long REFUND_GAS = 100_000;

  /**
   * A refund that the relayer has paid for.
   *
   * @param unpaid what its order's fee has not covered
   */
  record Mined(Refund refund, long height, Instant at, Receipt receipt, long unpaid) {}

  /** A block, with the transactions of others that a reorg puts back into the mempool. */
  private record Block(
      BlockRef ref, Instant time, List<Runnable> transactions, List<Order> touched) {}

  final AtomicInteger outages = new AtomicInteger();
  final List<Mined> mined = new ArrayList<>();

  /** The refunds that a reorg has removed. The relayer cannot stop them from running again. */
  final Set<Refund> replayed = new HashSet<>();

  /** The node has no logs of the blocks before this one. */
  long firstWithLogs;

  /** Whether every refund would fail, so that none is under way when the run ends. */
  boolean isClosed;

  private final AtomicInteger spikes = new AtomicInteger();
  private final Timeline time;
  private final Map<Hash32, Order> orders;
  private final List<Block> blocks = new ArrayList<>();
  private final Map<Long, Refund> mempool = new HashMap<>();
  private List<Runnable> waiting = new ArrayList<>();
  private long hashes;

  Rollup(Timeline time, Map<Hash32, Order> orders) {
    this.time = time;
    this.orders = orders;
    mine();
    time.every(Duration.ofSeconds(2), this::mine);
    time.faults(outages);
    time.faults(spikes);
    time.sometimes(3, this::reorg);
    for (var i = 0; i < 3; i++) {
      // These fall into the time of the refunds.
      time.after(Duration.ofSeconds(300 + time.random.nextInt(200)), this::disturbRefunds);
    }
  }

  private void disturbRefunds() {
    switch (time.random.nextInt(4)) {
      case 0 -> reorg();
      case 1 -> mempool.clear();
      case 2 -> {
        spikes.incrementAndGet();
        time.within(90_000, spikes::decrementAndGet);
      }
      default -> {}
    }
    time.disturb(Duration.ofSeconds(2));
  }

  long baseFee() {
    return BASE_FEE * (spikes.get() > 0 ? 8 : 1);
  }

  BlockRef head() {
    return blocks.getLast().ref();
  }

  long height() {
    return blocks.size() - 1L;
  }

  Optional<BlockRef> blockAt(long height) {
    return height <= height() ? Optional.of(blocks.get((int) height).ref()) : Optional.empty();
  }

  /** Lists the orders that these blocks open or close. */
  List<Order> touchedIn(long first, long last) {
    return blocks.subList((int) first, (int) last + 1).stream()
        .flatMap(it -> it.touched().stream())
        .distinct()
        .toList();
  }

  void open(Order order) {
    waiting.add(() -> {
      order.escrow = Escrow.OPEN;
      order.openedIn = height();
      blocks.getLast().touched().add(order);
    });
  }

  /** Fills or refunds an order in the next block, if it is still open then. */
  void close(Order order, Escrow as) {
    waiting.add(() -> closeNow(order, as));
  }

  private boolean closeNow(Order order, Escrow as) {
    var isExpired = blocks.getLast().time().isAfter(order.deadline);
    if (order.escrow != Escrow.OPEN || isExpired != (as == Escrow.REFUNDED)) {
      return false;
    }
    order.escrow = as;
    order.closedIn = height();
    return blocks.getLast().touched().add(order);
  }

  private void mine() {
    var ref = new BlockRef(new BlockNumber(blocks.size()), AbiWord.of(++hashes));
    var block = new Block(ref, time.now(), waiting, new ArrayList<>());
    waiting = new ArrayList<>();
    blocks.add(block);
    block.transactions().forEach(Runnable::run);
    var next = mempool.get((long) mined.size());
    while (next != null && next.prices().feeCap().compareTo(Wei.of(baseFee())) >= 0) {
      mempool.remove(next.nonce());
      execute(next);
      next = mempool.get((long) mined.size());
    }
  }

  private void execute(Refund refund) {
    var order = requireNonNull(orders.get(refund.order()));
    var burns = order.kind == Order.Kind.BURNING && order.escrow == Escrow.OPEN;
    var succeeds = !burns && closeNow(order, Escrow.REFUNDED);
    var gas = burns ? refund.gas() : succeeds ? REFUND_GAS : 30_000;
    var price = refund.prices().feeCap().min(Wei.of(baseFee()).plus(refund.prices().tip()));
    var cost = price.times(gas);
    var unpaid =
        Math.max(0, cost.amount().longValue() - (succeeds ? order.refundFee.longValue() : 0));
    mined.add(new Mined(refund, height(), time.now(), new Receipt(succeeds, cost), unpaid));
  }

  /** Replaces up to three blocks by as many, of which the first has all their transactions. */
  private void reorg() {
    var depth = Math.min(1 + time.random.nextInt(3), height() - firstWithLogs - 1);
    time.disturb(Duration.ofSeconds(4));
    for (var i = 0; i < depth; i++) {
      var lost = blocks.removeLast();
      for (var order : lost.touched()) {
        order.closedIn = -1;
        order.openedIn = order.openedIn > height() ? -1 : order.openedIn;
        order.escrow = order.openedIn < 0 ? Escrow.NONE : Escrow.OPEN;
      }
      waiting.addAll(0, lost.transactions());
    }
    while (!mined.isEmpty() && mined.getLast().height() > height()) {
      var refund = mined.removeLast().refund();
      replayed.add(refund);
      // A mempool may lose what a reorg gives back.
      if (!time.oneIn(3)) {
        mempool.put(refund.nonce(), refund);
      }
    }
    for (var i = 0; i < depth; i++) {
      mine();
    }
  }

  void send(Refund refund) {
    var old = mempool.get(refund.nonce());
    if (refund.nonce() >= mined.size()
        && (old == null || refund.prices().feeCap().compareTo(old.prices().feeCap()) > 0)) {
      mempool.put(refund.nonce(), refund);
    }
  }

  EscrowInput inspect(EscrowEffect.Inspect round) {
    if (outages.get() > 0) {
      return new NotInspected();
    }
    var receipts = new HashMap<Refund, Receipt>();
    for (var refund : round.pending()) {
      var it = refund.nonce() < mined.size() ? mined.get((int) refund.nonce()) : null;
      if (it != null && it.refund().number() == refund.number()) {
        receipts.put(refund, it.receipt());
      }
    }
    var states = new HashMap<Hash32, Inspection>();
    round.orders().forEach(it -> states.put(it.id(), inspect(requireNonNull(orders.get(it.id())))));
    var prices = new RefundCost(Wei.of(baseFee()), Wei.of(1), Wei.ZERO);
    long nonce = mined.size();
    return new Inspected(
        height(),
        blocks.getLast().time(),
        prices,
        nonce,
        mempool.containsKey(nonce),
        receipts,
        states);
  }

  private Inspection inspect(Order order) {
    var works =
        !isClosed
            && order.escrow == Escrow.OPEN
            && order.kind != Order.Kind.REFUSING
            && blocks.getLast().time().isAfter(order.deadline);
    var burns = order.kind == Order.Kind.BURNING;
    return new Inspection(
        order.escrow,
        works
            ? OptionalLong.of(
                burns || order.kind == Order.Kind.COSTLY ? RefundCost.MAX_GAS : REFUND_GAS)
            : OptionalLong.empty(),
        burns);
  }
}
