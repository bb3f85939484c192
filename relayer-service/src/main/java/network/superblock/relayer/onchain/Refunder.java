package network.superblock.relayer.onchain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.relayer.domain.escrow.EscrowEffect;
import network.superblock.relayer.domain.escrow.EscrowEvent;
import network.superblock.relayer.domain.escrow.EscrowInput;
import network.superblock.relayer.domain.escrow.EscrowedOrder;
import network.superblock.relayer.domain.escrow.Refund;
import network.superblock.relayer.domain.escrow.RefundCost;
import network.superblock.relayer.domain.terms.Terms;
import network.superblock.relayer.jsonrpc.OrderReads;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.keys.SigningKeys;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Reads what a round of refunds needs, and sends them. Methods block and never throw. */
@Component
public final class Refunder {

  private static final Logger log = LoggerFactory.getLogger(Refunder.class);

  private final Map<ChainId, OutageLog> outages = new ConcurrentHashMap<>();
  private final Address feeRecipient;
  private final SigningKeys keys;
  private final RollupNodes nodes;
  private final OrderReads reads;

  public Refunder(Terms terms, SigningKeys keys, RollupNodes nodes, OrderReads reads) {
    this.feeRecipient = terms.feeRecipient();
    this.keys = keys;
    this.nodes = nodes;
    this.reads = reads;
  }

  public EscrowInput inspect(EscrowEffect.Inspect round) {
    var what = "refunding orders on rollup " + round.chain();
    var outage =
        outages.computeIfAbsent(round.chain(), _ -> new OutageLog(log, what + " works again"));
    try {
      var state = read(round);
      outage.worked();
      return state;
    } catch (RuntimeException e) {
      outage.failed(what + " fails: " + Failures.describe(e));
      return new EscrowInput.NotInspected();
    }
  }

  private EscrowInput read(EscrowEffect.Inspect round) {
    var chain = round.chain();
    var first = reads.head(chain);
    var nonce = reads.minedNonce(chain, round.sender());
    var receipts = new HashMap<Refund, EscrowInput.Receipt>();
    for (var refund : round.pending()) {
      if (refund.nonce() < nonce) {
        sign(refund)
            .flatMap(it -> nodes.receiptOf(chain, it.hash()))
            .ifPresent(it -> receipts.put(refund, it));
      }
    }
    var orders = new HashMap<Hash32, EscrowInput.Inspection>();
    round.orders().forEach(order -> orders.put(order.id(), inspect(order, round.sender())));
    var hasPending = reads.pendingNonce(chain, round.sender()) > nonce;
    var last = reads.head(chain);
    // An estimate before the deadline fails, so the time is that of the block before all reads.
    return new EscrowInput.Inspected(
        last.height(),
        first.time(),
        reads.pricesAfter(chain, last),
        nonce,
        hasPending,
        receipts,
        orders);
  }

  private EscrowInput.Inspection inspect(EscrowedOrder.Deposit order, Address sender) {
    var chain = order.chain();
    var data = OrdersContract.refund(order.id(), feeRecipient);
    var gas = reads.estimate(chain, sender, order.contract(), data, RefundCost.MAX_GAS);
    return gas.isPresent()
        ? new EscrowInput.Inspection(
            EscrowEvent.Escrow.OPEN, OptionalLong.of(gas.get()), reads.hasCode(chain, order.user()))
        : new EscrowInput.Inspection(
            reads.escrowOf(chain, order.contract(), order.id()), OptionalLong.empty(), false);
  }

  /** Sends refunds to the mempool, and returns those that it has refused. */
  public List<EscrowInput> send(List<Refund> refunds) {
    Failpoints.reach("relayer.refund-stored");
    var refused = new ArrayList<EscrowInput>();
    for (var refund : refunds) {
      try {
        nodes.sendToMempool(refund.chain(), sign(refund).orElseThrow());
      } catch (JsonRpcException e) {
        log.debug("the refund of the order {} was not sent: {}", refund.order(), e.getMessage());
        // A replacement may be refused because the earlier transaction is still good.
        if (!e.isTemporary() && refund.number() == 0) {
          var cause = "The rollup has refused the relayer's refund: " + e.nodeMessage();
          refused.add(new EscrowInput.NotSent(refund.order(), cause));
        }
      }
    }
    return refused;
  }

  /** Signs a refund, which always gives the same transaction. Returns empty if its key is gone. */
  public Optional<SignedTransaction> sign(Refund refund) {
    var body =
        Transaction.call(
            refund.nonce(),
            refund.gas(),
            refund.prices().feeCap(),
            refund.prices().tip(),
            refund.contract(),
            OrdersContract.refund(refund.order(), feeRecipient));
    return keys.find(refund.sender()).map(key -> SignedTransaction.sign(body, key, refund.chain()));
  }
}
