package network.superblock.clients.execution.opstack;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.BuildResult.Built;
import network.superblock.clients.execution.BuildResult.Cause;
import network.superblock.clients.execution.BuildResult.Refused;
import network.superblock.clients.execution.DaLimit;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.WrongClientException;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.protocol.block.OpAttributes;
import network.superblock.protocol.scp.LegBudget;

/** Reads an OP Stack block's fee parameters and DA limit, and sanity-checks built blocks. */
final class OpBlockRules {

  /** The offset of the two-byte DA footprint scalar that Jovian appends to the L1 attributes. */
  private static final int FOOTPRINT_AT = 176;

  private OpBlockRules() {}

  static L1Fees feesOf(Bytes firstDeposit) {
    try {
      return L1Fees.of(l1Attributes(firstDeposit));
    } catch (IllegalArgumentException e) {
      throw new WrongClientException("the L1 attributes cannot be read: " + e.getMessage());
    }
  }

  static DaLimit daLimitOf(OpAttributes attributes) {
    var input = l1Attributes(attributes.deposits().getFirst());
    var perByte =
        input.size() < FOOTPRINT_AT + 2
            ? BigInteger.ZERO
            : new BigInteger(1, input.slice(FOOTPRINT_AT, FOOTPRINT_AT + 2).toArray());
    var gasLimit = Hex.quantity(Hex.required(OpJson.unchanged(attributes), "gasLimit"));
    return new DaLimit(gasLimit, perByte.longValue());
  }

  /**
   * Returns true if a block with its deposits has room for these transactions in the worst case,
   * under both the gas limit and the data availability limit.
   */
  static boolean surelyFit(OpAttributes attributes, List<Bytes> transactions) {
    var da = daLimitOf(attributes);
    var ofDeposits = attributes.deposits().stream().mapToLong(it -> deposit(it).gasLimit()).sum();
    return transactions.isEmpty()
        || (ofDeposits + LegBudget.gasLimitOf(transactions) <= da.limit()
            && transactions.stream().mapToLong(da::maxFootprint).sum() <= da.limit());
  }

  private static Bytes l1Attributes(Bytes firstDeposit) {
    return deposit(firstDeposit).input();
  }

  static Deposit deposit(Bytes raw) {
    try {
      return Deposit.decode(raw);
    } catch (MalformedRlpException e) {
      throw new WrongClientException("a block's deposit cannot be read: " + e.getMessage());
    }
  }

  /**
   * Throws a {@link WrongClientException} if the client has added a transaction of an unknown fork.
   */
  static void requireKnownTypes(Payload built) {
    var unknown = KnownForks.unknownType(built.block().transactions());
    if (unknown.isPresent()) {
      throw new WrongClientException(
          "the execution client's block has %s: upgrade the sequencer".formatted(unknown.get()));
    }
  }

  /**
   * Checks a built block for unknown transaction types, transactions that we did not request, and
   * an excessive DA footprint.
   */
  static BuildResult checked(Payload built, List<Bytes> listed) {
    var header = built.header();
    requireKnownTypes(built);
    if (!new HashSet<>(listed).containsAll(built.block().transactions())) {
      throw new WrongClientException("the execution client ignores noTxPool");
    }
    // Since Jovian, blobGasUsed is the DA footprint, which must not exceed the gas limit.
    if (header.blobGasUsed() > header.gasLimit()) {
      return new Refused(
          Cause.BLOCK_FULL,
          Optional.empty(),
          "the DA footprint is %d, and a block may have %d"
              .formatted(header.blobGasUsed(), header.gasLimit()));
    }
    return new Built(built);
  }
}
