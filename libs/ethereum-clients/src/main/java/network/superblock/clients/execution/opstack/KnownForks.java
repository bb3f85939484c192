package network.superblock.clients.execution.opstack;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.Deposit;
import tools.jackson.databind.JsonNode;

/**
 * Detects unknown OP Stack forks, whose blocks we might build wrongly. It looks for Engine API
 * methods, payload attributes and transaction types that the forks from Isthmus to Lagoon do not
 * have. See docs/spec/op-stack.md, "Unknown forks".
 */
public final class KnownForks {

  static final String FORK_CHOICE = "engine_forkchoiceUpdatedV3";
  static final String GET_PAYLOAD = "engine_getPayloadV4";
  static final String GET_PAYLOAD_FROM_KARST = "engine_getPayloadV5";

  private static final Set<String> METHODS =
      Set.of(FORK_CHOICE, GET_PAYLOAD, GET_PAYLOAD_FROM_KARST, "engine_newPayloadV4");

  private static final Set<String> ATTRIBUTES =
      Set.of(
          "timestamp",
          "prevRandao",
          "suggestedFeeRecipient",
          "withdrawals",
          "parentBeaconBlockRoot",
          "transactions",
          "noTxPool",
          "gasLimit",
          "eip1559Params",
          "minBaseFee");

  /** The supported transaction types: legacy, EIP-2930, EIP-1559, EIP-7702 and deposits. */
  private static final Set<Integer> TRANSACTION_TYPES = Set.of(0, 1, 2, 4, (int) Deposit.TYPE);

  /**
   * The type of the OP Stack's gas refund transactions, which a chain may enable from the Lagoon
   * fork on. They change the gas that receipts report.
   */
  private static final int GAS_REFUNDS = 0x7d;

  private KnownForks() {}

  /** Describes an Engine API method if its version is unsupported; otherwise returns empty. */
  public static Optional<String> unknownMethod(String method) {
    return METHODS.contains(method) ? Optional.empty() : Optional.of("the method " + method);
  }

  /** Finds an unknown payload attribute. Ignores null values, which belong to inactive forks. */
  public static Optional<String> unknownAttribute(JsonNode attributes) {
    return attributes.propertyNames().stream()
        .filter(name -> attributes.hasNonNull(name) && !ATTRIBUTES.contains(name))
        .findFirst()
        .map(name -> "the payload attribute " + name);
  }

  /** Describes the first unsupported EIP-2718 type among these transactions, if there is one. */
  public static Optional<String> unknownType(List<Bytes> transactions) {
    return transactions.stream()
        .map(KnownForks::typeOf)
        .filter(type -> !TRANSACTION_TYPES.contains(type))
        .findFirst()
        .map(type ->
            (type == GAS_REFUNDS ? "gas refunds, with " : "")
                + "the transaction type 0x%02X".formatted(type));
  }

  /**
   * Reads a transaction's type from its first byte. A legacy transaction has the type 0, and begins
   * with a byte of 0xc0 or more.
   */
  static int typeOf(Bytes transaction) {
    return transaction.isEmpty() ? 0 : Math.max(0, transaction.get(0));
  }
}
