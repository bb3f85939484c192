package network.superblock.relayer.sponsored;

import static java.util.Objects.requireNonNullElse;

import network.superblock.api.xt.XtReason;
import network.superblock.contracts.Revert;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.xts.NetworkFailures;

/** Words the relayer's failures as the JSON-RPC errors that wallets know. */
final class WalletErrors {

  /** The JSON-RPC error code for a revert, whose data wallets decode. */
  private static final int REVERTED = 3;

  private WalletErrors() {}

  static JsonRpcException of(Failure failure) {
    return switch (failure) {
      case Failure.Delayed _ -> JsonRpcException.limitExceeded(failure.detail());
      case Failure.Refused _ -> JsonRpcException.refused(failure.detail());
      case Failure.WouldFail it -> reverted(NetworkFailures.reasonOf(it));
    };
  }

  /** Converts a revert on any rollup into a node's standard "execution reverted" error. */
  private static JsonRpcException reverted(XtReason reason) {
    var data = requireNonNullElse(reason.revertData(), Bytes.EMPTY);
    var cause = reason.summary();
    if (reason.cause() == VoteRefusal.Cause.EXECUTION_FAILED && reason.detail() != null) {
      var isText = Revert.of(data) instanceof Revert.Reason;
      cause = reason.detail() + (isText ? "" : " on rollup " + reason.chains().getFirst());
    }
    var message = "execution reverted: " + cause;
    return data.isEmpty()
        ? JsonRpcException.own(REVERTED, message)
        : new JsonRpcException("prepare", REVERTED, message, data.toString());
  }

  /** Throws geth's insufficient-funds error, which wallets recognize, if the balance is too low. */
  static void requireFunds(Wei balance, Wei cost) {
    require(
        balance.compareTo(cost) >= 0,
        "insufficient funds for gas * price + value: balance %s, tx cost %s"
            .formatted(balance, cost));
  }

  static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw JsonRpcException.refused(otherwise);
    }
  }
}
