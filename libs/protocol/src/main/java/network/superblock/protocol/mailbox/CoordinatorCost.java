package network.superblock.protocol.mailbox;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.vote.VoteRefusal;

/**
 * Computes what the coordinator spends on one leg: the mailbox's {@code begin} call, which delivers
 * the leg's messages, and its {@code end} call. A block has only one {@code end} call, but each leg
 * is charged for it in full, so that a leg's cost does not depend on other xTs. See
 * docs/policy/budgets.md, "Tips".
 *
 * <p>The costs are upper bounds for the hard forks from Cancun to Osaka. They depend only on the
 * number of the xT's rollups and the sizes of its messages.
 */
public final class CoordinatorCost {

  /** The maximum gas of the {@code end} call that closes the mailbox after a block's xTs. */
  public static final long END_GAS = 28_000;

  /** The maximum size in bytes of the coordinator's transaction that closes the mailbox. */
  public static final long END_SIZE = 150;

  /**
   * The extra gas for a rollup's first xT with another rollup, which initializes two mailbox
   * storage slots. It is not charged to the leg, whose price must not depend on earlier xTs.
   */
  public static final long NEW_PARTNER_GAS = 34_200;

  private static final long BEGIN_GAS = 31_500;
  private static final long PARTNER_GAS = 11_500;
  private static final long MESSAGE_GAS = 5_500;
  // A message label is only calldata, for which EIP-7623 charges up to 40 gas per byte.
  private static final long LABEL_BYTE_GAS = 40;
  private static final long DATA_BYTE_GAS = 18;

  // Sizes and gas costs for storing a leg's incoming messages on chain, as in Inbox.sol.
  private static final int ENTRY_HEAD = 26;
  private static final int SLOT_SIZE = 31;
  private static final int SLOTS = 32;
  private static final long SLOT_GAS = 5_400;
  private static final long CREATE_GAS = 38_500;
  private static final long CODE_BYTE_GAS = 201;

  // Upper bounds on the compressed size of the coordinator's mailbox transactions. A zero-padded
  // ABI word compresses to its value plus a few bytes.
  private static final long PADDING = 8;
  private static final long BEGIN_BYTES = 32 + 5 * PADDING;
  private static final long PARTNER_BYTES = Long.BYTES + PADDING;
  private static final long MESSAGE_BYTES = 2 * 20 + 32 + 10 * PADDING;

  private CoordinatorCost() {}

  /**
   * Returns the most gas that delivering a leg's mailbox messages uses, excluding the one-time
   * {@link #NEW_PARTNER_GAS} for the first xT with another rollup.
   */
  public static long beginGas(int partners, List<MailboxMessage> inbox) {
    var labels = inbox.stream().mapToLong(message -> message.header().label().size()).sum();
    var data = inbox.stream().mapToLong(message -> message.data().size()).sum();
    var packed = (long) ENTRY_HEAD * inbox.size() + data;
    var slots = Math.ceilDiv(packed, SLOT_SIZE);
    var storing = slots <= SLOTS ? SLOT_GAS * slots : CREATE_GAS + CODE_BYTE_GAS * packed;
    return BEGIN_GAS
        + PARTNER_GAS * partners
        + MESSAGE_GAS * inbox.size()
        + LABEL_BYTE_GAS * labels
        + DATA_BYTE_GAS * data
        + storing;
  }

  /**
   * Returns a gas limit for delivering a leg's mailbox messages, with a margin for chains with
   * other gas schedules.
   */
  public static long beginGasLimit(int partners, List<MailboxMessage> inbox) {
    return withMargin(beginGas(partners, inbox)) + NEW_PARTNER_GAS * partners;
  }

  /**
   * Returns a gas limit for the mailbox's {@code end} call, with a margin for chains with other gas
   * schedules.
   */
  public static long endGasLimit() {
    return withMargin(END_GAS);
  }

  /**
   * Returns the coordinator's gas price: the base fee, but at least 1 wei. The mailbox treats a
   * {@code begin} call with a zero gas price as a deposit, and rejects it.
   */
  public static Wei gasPrice(Wei baseFee) {
    return new Wei(baseFee.amount().max(BigInteger.ONE));
  }

  private static long withMargin(long gas) {
    return gas + gas / 2 + 50_000;
  }

  /** Returns the most bytes that the transaction delivering a leg's messages compresses to. */
  public static long beginSize(int partners, List<MailboxMessage> inbox) {
    return END_SIZE
        + BEGIN_BYTES
        + PARTNER_BYTES * partners
        + inbox.stream()
            .mapToLong(it -> MESSAGE_BYTES + it.header().label().size() + it.data().size())
            .sum();
  }

  /** Returns the total priority fee that a leg must pay for the delivery of these messages. */
  public static Wei of(int partners, List<MailboxMessage> inbox, Wei baseFee, L1Fees l1Fees) {
    var beginGas = beginGas(partners, inbox);
    return baseFee
        .times(beginGas + END_GAS)
        .plus(l1Fees.atMost(beginSize(partners, inbox), beginGas))
        .plus(l1Fees.atMost(END_SIZE, END_GAS));
  }

  /**
   * Returns the lowest tip per gas that covers the coordinator's cost if every transaction of the
   * leg pays it. Each fee cap must be at least the base fee plus this tip.
   *
   * @param gasUsed a lower bound on the leg's total gas, after refunds
   * @param baseFee the highest base fee at which the leg should still commit
   */
  public static Wei sufficientTip(
      int partners, List<MailboxMessage> inbox, long gasUsed, Wei baseFee, L1Fees l1Fees) {
    var gas = BigInteger.valueOf(gasUsed);
    return new Wei(
        of(partners, inbox, baseFee, l1Fees)
            .amount()
            .add(gas)
            .subtract(BigInteger.ONE)
            .divide(gas));
  }

  /**
   * Refuses a leg whose tips do not cover the coordinator's cost.
   *
   * @param transactions the leg's signed transactions, which have all succeeded
   * @param gasUsed the gas that each of them used, as in its receipt
   * @param baseFee the base fee of their block
   */
  public static Optional<VoteRefusal> checkTips(
      int partners,
      List<MailboxMessage> inbox,
      List<Bytes> transactions,
      List<Long> gasUsed,
      Wei baseFee,
      L1Fees l1Fees) {
    var paid = Wei.ZERO;
    for (var i = 0; i < transactions.size(); i++) {
      paid =
          paid.plus(TransactionDecoder.tipOf(transactions.get(i), baseFee).times(gasUsed.get(i)));
    }
    return checkTips(
        partners, inbox, paid, gasUsed.stream().mapToLong(gas -> gas).sum(), baseFee, l1Fees);
  }

  /** Returns an abort reason if a leg's tips do not cover the coordinator's transaction fees. */
  public static Optional<VoteRefusal> checkTips(
      int partners,
      List<MailboxMessage> inbox,
      Wei paid,
      long gasUsed,
      Wei baseFee,
      L1Fees l1Fees) {
    var missing = of(partners, inbox, baseFee, l1Fees).amount().subtract(paid.amount());
    if (missing.signum() <= 0) {
      return Optional.empty();
    }
    var advice =
        "at a base fee of %s wei the leg needs a tip of %s wei per gas"
            .formatted(baseFee, sufficientTip(partners, inbox, gasUsed, baseFee, l1Fees));
    return Optional.of(
        new VoteRefusal(VoteRefusal.Cause.TIPS_TOO_LOW, advice).withMissingTip(new Wei(missing)));
  }
}
