package network.superblock.simulator.ethereum;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.transaction.Wei;

/**
 * A transaction as its sender signed it.
 *
 * @param gas the most gas that it may use
 * @param tip what it pays for each unit of that gas, on top of the base fee
 */
public record Transaction(Address sender, long nonce, long gas, Call call, Wei tip) {

  /** The base fee of every simulated block. */
  public static final Wei BASE_FEE = Wei.of(7);

  /** A tip that is above zero, but too low to cover the delivery of a message. */
  public static final Wei LOW_TIP = Wei.of(1);

  /** The least gas that a millisecond of computation costs, at 550 ns for each unit of gas. */
  public static final long GAS_PER_MILLISECOND = 1_818;

  /** Makes a transaction whose tip covers the delivery of a few small messages. */
  public Transaction(Address sender, long nonce, long gas, Call call) {
    this(sender, nonce, gas, call, BASE_FEE);
  }

  /** The address of a user's account. */
  public static Address account(int number) {
    return Mailbox.address(0x1_0000_0000L + number);
  }

  boolean stalls() {
    return ops().contains(new Op.Stall());
  }

  boolean overspends() {
    return ops().contains(new Op.Overspend());
  }

  /** Returns for how many milliseconds the transaction computes in a plan, or in a block. */
  int millisOfWork(boolean isPlan) {
    return ops().stream()
        .mapToInt(op ->
            switch (op) {
              case Op.InPlan(Op.Work(var millis)) when isPlan -> millis;
              case Op.InBlock(Op.Work(var millis)) when !isPlan -> millis;
              default -> 0;
            })
        .sum();
  }

  /** Returns the whole gas limit, unless the transaction needs most of it only to be slow. */
  long gasUsed() {
    if (ops().stream().anyMatch(op -> op instanceof Op.InBlock(Op.Work _))) {
      return Math.clamp(millisOfWork(false) * GAS_PER_MILLISECOND, gas / 15, gas);
    }
    return stalls() ? gas / 15 : gas;
  }

  private List<Op> ops() {
    return call instanceof Call.Script script ? script.ops() : List.of();
  }
}
