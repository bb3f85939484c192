package network.superblock.sequencer.building;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.superblock.clients.execution.BlockStart;
import network.superblock.contracts.MailboxContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;
import network.superblock.ethereum.transaction.TransactionSender;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.libp2p.wire.LruMap;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.sequencer.SequencerProperties;
import network.superblock.sequencer.domain.client.TopXt;
import network.superblock.sequencer.domain.opstack.ExecutedTop;
import network.superblock.sequencer.domain.opstack.OpBlocks;
import network.superblock.sequencer.domain.voting.VotingTime;
import org.springframework.stereotype.Component;

/**
 * The coordinator account, which signs the mailbox's {@code begin} and {@code end} calls around the
 * legs. It pays the base fee and no tip. See docs/spec/mailbox.md, "The mailbox".
 */
@Component
public final class CoordinatorAccount {

  // Larger coordinator transactions are not cached, so that users' messages cannot fill the heap.
  private static final int MAX_CACHED_BYTES = 4096;

  private final Signer key;
  private final ChainId chain;
  private final Address mailbox;

  /** The sequencer stops voting on xTs for a block this long before the block's timestamp. */
  private final Duration margin;

  /**
   * Caches the coordinator's signed transactions, because signing is slow and each rebuild of a
   * block needs mostly the same ones.
   */
  private final Map<Transaction, Bytes> signed = Collections.synchronizedMap(new LruMap<>(1024));

  public CoordinatorAccount(SequencerProperties sequencer, ChainId chain) {
    this.key = sequencer.coordinator();
    this.chain = chain;
    this.mailbox = sequencer.mailbox();

    this.margin =
        VotingTime.MARGIN.plus(sequencer.opStack() == null ? Duration.ZERO : OpBlocks.LEAD);
  }

  public Address address() {
    return key.address();
  }

  public Address mailbox() {
    return mailbox;
  }

  public ChainId chain() {
    return chain;
  }

  /**
   * Returns the next block's attributes, fees and limits, which the queue needs to plan bundles.
   */
  public AnnouncedBlock announce(
      BlockAttributes next, long gasLimit, BlockStart prices, LegPolicy policy, Instant now) {
    return new AnnouncedBlock(
        next.parent(),
        next.timestamp().getEpochSecond(),
        gasLimit,
        next.feeRecipient(),
        next.randomness(),
        prices.baseFee(),
        prices.l1Fees(),
        address(),
        policy,
        left(now, next.timestamp()),
        votesFor(next.timestamp(), now));
  }

  /** Returns the time left until the sequencer stops voting on xTs for this block; may be zero. */
  public Duration votesFor(Instant timestamp, Instant now) {
    return left(now, timestamp.minus(margin));
  }

  private static Duration left(Instant now, Instant until) {
    return until.isAfter(now) ? Duration.between(now, until) : Duration.ZERO;
  }

  /**
   * Returns whether the coordinator's key signed this user transaction or one of its EIP-7702
   * authorizations. Such a transaction must not enter a block. See docs/spec/mailbox.md, "A leaked
   * coordinator's key".
   */
  boolean hasSigned(Bytes transaction) {
    return TransactionSender.usesKeyOf(address(), transaction);
  }

  /** Rejects a leg in which the coordinator's key signed a transaction or an authorization. */
  Optional<VoteRefusal> checkSigners(List<Bytes> leg) {
    return leg.stream()
        .filter(this::hasSigned)
        .findFirst()
        .map(raw ->
            new VoteRefusal(
                    VoteRefusal.Cause.INVALID_TRANSACTION,
                    "the key of the rollup's coordinator may sign no part of a leg; use another account")
                .withTransaction(leg.indexOf(raw), raw));
  }

  /**
   * Returns a block's top: the legs, and the coordinator's signed mailbox calls around them.
   *
   * @param nonce the coordinator's nonce after the parent block
   */
  List<Bytes> top(BlockAttributes block, List<TopXt> xts, long nonce, Wei baseFee) {
    var transactions = new ArrayList<Bytes>();
    var next = nonce + ownDeposits(block);
    for (var xt : xts) {
      var partners = xt.leg().peers();
      var begin = MailboxContract.begin(block.number(), xt.leg().xt(), partners, xt.inbox());
      var gas = CoordinatorCost.beginGasLimit(partners.size(), xt.inbox());
      transactions.add(sign(next++, gas, baseFee, begin));
      transactions.addAll(xt.leg().transactions());
    }
    if (!xts.isEmpty()) {
      transactions.add(sign(next, CoordinatorCost.endGasLimit(), baseFee, MailboxContract.end()));
    }
    return transactions;
  }

  /**
   * Returns the top of a block that re-executes xTs from an earlier block, with newly signed
   * coordinator calls. Each leg is given all the messages that it received the first time.
   *
   * @param first the transactions of the earlier block
   */
  List<Bytes> repeatedTop(
      BlockAttributes block,
      List<Bytes> first,
      List<ExecutedTop.Run> runs,
      long nonce,
      Wei baseFee) {
    var transactions = new ArrayList<Bytes>();
    var next = nonce + ownDeposits(block);
    for (var run : runs) {
      if (!(new TransactionDecoder(chain).decode(first.get(run.begin()))
          instanceof TransactionDecoding.Decoded(var old))) {
        throw new IllegalArgumentException("not a begin: transaction " + run.begin());
      }
      var begin = MailboxContract.beginAgain(block.number(), old.body().data());
      transactions.add(sign(next++, old.body().gasLimit(), baseFee, begin));
      transactions.addAll(run.leg());
    }
    transactions.add(sign(next, CoordinatorCost.endGasLimit(), baseFee, MailboxContract.end()));
    return transactions;
  }

  /**
   * Counts the block's L1 deposits that the coordinator account sent. An operator may fund it from
   * L1 with the same key, and each such deposit uses up a nonce.
   */
  private long ownDeposits(BlockAttributes block) {
    return block.op().stream().flatMap(op -> op.deposits().stream()).filter(this::sent).count();
  }

  private boolean sent(Bytes deposit) {
    try {
      return Deposit.decode(deposit).sender().equals(address());
    } catch (MalformedRlpException _) {
      return false;
    }
  }

  private Bytes sign(long nonce, long gas, Wei baseFee, Bytes input) {
    var price = CoordinatorCost.gasPrice(baseFee);
    var tip = new Wei(price.amount().subtract(baseFee.amount()));
    var call = Transaction.call(nonce, gas, price, tip, mailbox, input);
    Function<Transaction, Bytes> sign = it -> SignedTransaction.sign(it, key, chain).raw();
    return input.size() > MAX_CACHED_BYTES ? sign.apply(call) : signed.computeIfAbsent(call, sign);
  }
}
