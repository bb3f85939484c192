package network.superblock.protocol.planning;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.LegBudget;

/**
 * A rollup operator's admission rules for legs, which never pass through the mempool. Quotes, plans
 * and votes all use this class. See docs/policy/operator.md.
 *
 * @param requiresTips whether a leg's tips must cover the coordinator's cost for that leg
 * @param minTip the minimum priority fee per gas of each transaction
 * @param blockShare the percentage of a block's gas available to xTs, from 1 to 100
 * @param pairsOnly whether to refuse xTs of more than two rollups, which the sequencers cannot
 *     finish without the publisher
 */
public record LegPolicy(
    boolean requiresTips, Wei minTip, int blockShare, Throttle throttle, boolean pairsOnly) {

  public static final LegPolicy DEFAULT = new LegPolicy(true, Wei.ZERO, 50, Throttle.NONE, false);

  private static final Address INTEROP_INBOX =
      Address.fromHex("0x4200000000000000000000000000000000000022");

  /** op-batcher's limits for one transaction and for all of a block, in bytes after compression. */
  public record Throttle(int transactionBytes, int blockBytes) {
    public static final Throttle NONE = new Throttle(Integer.MAX_VALUE, Integer.MAX_VALUE);
  }

  /**
   * An upper bound on the block space that a leg needs, including the delivery of its messages.
   *
   * @param bytes the compressed size of each transaction
   */
  public record Size(long gas, List<Long> bytes) {

    /** Computes the block space of a leg from its transactions' gas limits and signed sizes. */
    public static Size of(
        int partners, List<MailboxMessage> inbox, long gasLimits, IntStream signedSizes) {
      var all =
          LongStream.concat(
              LongStream.of(CoordinatorCost.beginSize(partners, inbox)),
              signedSizes.asLongStream());
      return new Size(
          CoordinatorCost.beginGas(partners, inbox) + gasLimits,
          all.map(L1Fees::largestCompressed).boxed().toList());
    }

    public static Size of(int partners, List<MailboxMessage> inbox, List<Bytes> leg) {
      return of(partners, inbox, LegBudget.gasLimitOf(leg), leg.stream().mapToInt(Bytes::size));
    }

    public long totalBytes() {
      return bytes.stream().mapToLong(Long::longValue).sum();
    }
  }

  public LegPolicy {
    if (blockShare < 1 || blockShare > 100) {
      throw new IllegalArgumentException(
          "block-share must be from 1 to 100 percent, not " + blockShare);
    }
  }

  public LegPolicy with(Throttle limits) {
    return new LegPolicy(requiresTips, minTip, blockShare, limits, pairsOnly);
  }

  /** Returns this policy without the rule that tips must cover the coordinator's cost. */
  public LegPolicy withoutTips() {
    return new LegPolicy(false, minTip, blockShare, throttle, pairsOnly);
  }

  /** Returns the share of a block's gas limit that its xTs may use together. */
  public long gasOfXts(long gasLimit) {
    return gasLimit / 100 * blockShare;
  }

  /** Returns the bytes that a block's xTs may use: op-batcher's limit, minus a fixed overhead. */
  public long bytesOfXts() {
    return throttle.blockBytes() - L1Fees.largestCompressed(CoordinatorCost.END_SIZE);
  }

  /** Returns the rollup operator's rule that a signed leg violates, without executing it. */
  public Optional<VoteRefusal> objectionTo(
      int partners, List<MailboxMessage> inbox, List<Bytes> leg, Wei baseFee, long gasLimit) {
    var tooMany = objectionToPartners(partners);
    if (tooMany.isPresent()) {
      return tooMany;
    }
    for (var index = 0; index < leg.size(); index++) {
      var raw = leg.get(index);
      if (namesInteropInbox(raw)) {
        return Optional.of(
            new VoteRefusal(
                    VoteRefusal.Cause.INVALID_TRANSACTION,
                    "no leg may name the OP Stack's interop inbox")
                .withTransaction(index, raw));
      }
      if (TransactionDecoder.tipOf(raw, baseFee).compareTo(minTip) < 0) {
        return temporaryRefusal("each transaction needs a tip of %s wei per gas".formatted(minTip));
      }
    }
    return objectionTo(Size.of(partners, inbox, leg), gasLimit);
  }

  /** Refuses a leg whose xT has more rollups than the operator allows. */
  public Optional<VoteRefusal> objectionToPartners(int partners) {
    return pairsOnly && partners > 1
        ? temporaryRefusal("it takes only xTs of two rollups")
        : Optional.empty();
  }

  /** Returns whether any transaction of a leg offers a tip, however small. */
  public static boolean offersTips(List<Bytes> leg) {
    return leg.stream().anyMatch(raw -> !TransactionDecoder.tipOf(raw, Wei.ZERO).equals(Wei.ZERO));
  }

  /**
   * Returns whether a leg's tips are too low at current prices, even if it uses all its gas.
   *
   * @param owed the coordinator's cost for the leg
   */
  boolean isUnderpriced(List<Bytes> leg, Wei baseFee, Wei owed) {
    var most =
        leg.stream()
            .map(raw ->
                TransactionDecoder.tipOf(raw, baseFee).times(LegBudget.gasLimitOf(List.of(raw))))
            .reduce(Wei.ZERO, Wei::plus);
    return requiresTips && most.compareTo(owed) < 0 && offersTips(leg);
  }

  /** Refuses a leg that is too large even for a block without other xTs. */
  public Optional<VoteRefusal> objectionTo(Size leg, long gasLimit) {
    if (leg.gas() + CoordinatorCost.END_GAS > gasOfXts(gasLimit)) {
      return temporaryRefusal("xTs may have %d gas of a block".formatted(gasOfXts(gasLimit)));
    }
    if (Collections.max(leg.bytes()) > throttle.transactionBytes()) {
      return temporaryRefusal(
          "its batcher allows %d bytes in a transaction".formatted(throttle.transactionBytes()));
    }
    return objectionToBytes(leg.totalBytes());
  }

  /** Rejects legs whose total size exceeds the batcher's limit for a block. */
  public Optional<VoteRefusal> objectionToBytes(long bytes) {
    return bytes > bytesOfXts()
        ? temporaryRefusal(
            "its batcher allows %d bytes in a block".formatted(throttle.blockBytes()))
        : Optional.empty();
  }

  /**
   * Returns whether a transaction's access list contains the OP Stack interop inbox, which lets it
   * execute an interop message. The chain drops any block with a forged message, and only the
   * mempool validates such messages.
   */
  public static boolean namesInteropInbox(Bytes transaction) {
    return TransactionDecoder.accessListOf(transaction).orElse(List.of()).stream()
        .anyMatch(it -> it.account().equals(INTEROP_INBOX));
  }

  private static Optional<VoteRefusal> temporaryRefusal(String rule) {
    return Optional.of(new VoteRefusal(VoteRefusal.Cause.OPERATOR_POLICY, rule));
  }
}
