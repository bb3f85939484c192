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
 * Prices what the coordinator spends on one leg: its {@code begin} and one whole {@code end}. The
 * xTs of a block share one {@code end}, but a share would make an xT's result depend on the others.
 * See docs/policy/budgets.md, "Tips".
 *
 * <p>The numbers are upper bounds for the contract {@code Mailbox} from Cancun to Osaka. They
 * depend only on the number of the leg's partners and the sizes of its messages, so a user who
 * signs again owes the same.
 */
public final class CoordinatorCost {

  /** The gas that {@code end} uses at most. */
  public static final long END_GAS = 28_000;

  /** The bytes that a signed {@code end} has at most. */
  public static final long END_SIZE = 150;

  /**
   * The first xT of a pair fills two empty slots, which costs {@code begin} this much more for that
   * partner. The coordinator pays it, because a leg's price must not depend on earlier xTs.
   */
  public static final long NEW_PARTNER_GAS = 34_200;

  private static final long BEGIN_GAS = 31_500;
  private static final long PARTNER_GAS = 11_500;
  private static final long MESSAGE_GAS = 5_500;
  // A label is only call data, for which EIP-7623 charges up to 40 gas a byte.
  private static final long LABEL_BYTE_GAS = 40;
  private static final long DATA_BYTE_GAS = 18;

  // These mirror Inbox.sol, which stores few bytes in slots and more as a contract's code.
  private static final int ENTRY_HEAD = 26;
  private static final int SLOT_SIZE = 31;
  private static final int SLOTS = 32;
  private static final long SLOT_GAS = 5_400;
  private static final long CREATE_GAS = 38_500;
  private static final long CODE_BYTE_GAS = 201;

  // The rest bounds the bytes of a signed call that compression may leave. Of a word that the ABI
  // pads with
  // zeros, it leaves the value and a few bytes.
  private static final long PADDING = 8;
  private static final long BEGIN_BYTES = 32 + 5 * PADDING;
  private static final long PARTNER_BYTES = Long.BYTES + PADDING;
  private static final long MESSAGE_BYTES = 2 * 20 + 32 + 10 * PADDING;

  private CoordinatorCost() {}

  /** Returns the gas that {@code begin} uses at most, without {@link #NEW_PARTNER_GAS}. */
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

  /** Returns a gas limit for {@code begin}. It leaves room for a chain with other gas prices. */
  public static long beginGasLimit(int partners, List<MailboxMessage> inbox) {
    return withRoom(beginGas(partners, inbox)) + NEW_PARTNER_GAS * partners;
  }

  /** Returns a gas limit for {@code end}, with the same room. */
  public static long endGasLimit() {
    return withRoom(END_GAS);
  }

  /**
   * Returns what the coordinator pays for one gas: the base fee, but at least 1 wei. The mailbox
   * takes a {@code begin} without a gas price for a deposit, and refuses it.
   */
  public static Wei gasPrice(Wei baseFee) {
    return new Wei(baseFee.amount().max(BigInteger.ONE));
  }

  private static long withRoom(long gas) {
    return gas + gas / 2 + 50_000;
  }

  /**
   * Returns the bytes of a signed {@code begin} with these messages, without the zeros that
   * compression removes.
   */
  public static long beginSize(int partners, List<MailboxMessage> inbox) {
    return END_SIZE
        + BEGIN_BYTES
        + PARTNER_BYTES * partners
        + inbox.stream()
            .mapToLong(it -> MESSAGE_BYTES + it.header().label().size() + it.data().size())
            .sum();
  }

  /** Returns what a leg that reads these messages must pay in tips, in total. */
  public static Wei of(int partners, List<MailboxMessage> inbox, Wei baseFee, L1Fees l1Fees) {
    var beginGas = beginGas(partners, inbox);
    return baseFee
        .times(beginGas + END_GAS)
        .plus(l1Fees.atMost(beginSize(partners, inbox), beginGas))
        .plus(l1Fees.atMost(END_SIZE, END_GAS));
  }

  /**
   * Returns the lowest tip per gas that is enough if every transaction of the leg pays it. Each fee
   * cap must be at least the base fee plus this tip.
   *
   * @param gasUsed the least gas that the leg's transactions will use together, after refunds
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

  /** Refuses a leg that used {@code gasUsed} and {@code paid} less in tips than it must. */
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
