package network.superblock.client;

import java.time.Duration;
import java.util.Optional;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtReport;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;

/** An xT did not reach the expected status. The message is safe to show on a terminal. */
public abstract sealed class XtException extends RuntimeException {

  private XtException(String message) {
    super(ApiException.printable(message));
  }

  /** The network's simulation says that the calls would not commit. Nothing was signed. */
  public static final class WouldFail extends XtException {
    private final transient XtReason reason;

    WouldFail(XtReason reason) {
      super("the xT would not commit, so nothing was signed. " + reason.summary());
      this.reason = reason;
    }

    public XtReason reason() {
      return reason;
    }
  }

  /** The SDK refused to sign an xT that the network prepared, because a safety check failed. */
  public static final class NotSigned extends XtException {

    /** The reason why the SDK refused to sign an xT that the queue prepared. */
    public enum Objection {
      /** The prepared xT differs from the requested calls, or adds one that is unsafe to sign. */
      WRONG_RESPONSE,
      /** The network's mailbox address differs from the one that the SDK is configured to trust. */
      OTHER_MAILBOX,
      /** The xT to be signed has a deadline over an hour ahead of the local clock. */
      FAR_DEADLINE,
      /** The xT's maximum gas cost exceeds the signer's fee limit. */
      FEE_TOO_HIGH,
      /**
       * One of the xT's transactions could also execute on its own, which would break atomicity.
       */
      UNSAFE_ALONE
    }

    private final Objection objection;

    NotSigned(Objection objection, String why) {
      super(why + ". Nothing was signed");
      this.objection = objection;
    }

    public Objection objection() {
      return objection;
    }
  }

  /** An order would pay a smart wallet on a rollup where it does not exist. Nothing was sent. */
  public static final class NoReceiver extends XtException {

    NoReceiver(Address wallet, ChainId chain) {
      super(
          "the smart wallet %s has no code on rollup %s, so name another receiver"
              .formatted(wallet, chain));
    }
  }

  /** A wrapper would go home for only a share of its amount. Nothing was signed. */
  public static final class Shortfall extends XtException {

    Shortfall(String revert) {
      super(
          "the bridge holds less than it has locked, and would pay only that share: %s. To accept it, use an order with a minimum"
              .formatted(revert));
    }
  }

  /** An on-chain order was not filled by its deadline, and its input has been refunded. */
  public static final class Refunded extends XtException {
    private final transient Hash32 orderId;

    Refunded(Hash32 orderId, @Nullable String relayersReason) {
      super(
          "order %s was refunded.%s"
              .formatted(orderId, relayersReason == null ? "" : " " + relayersReason));
      this.orderId = orderId;
    }

    public Hash32 orderId() {
      return orderId;
    }
  }

  /** An on-chain order has missed its deadline, and its input is still in escrow. */
  public static final class Stuck extends XtException {

    private final transient Address orders;
    private final transient Hash32 orderId;
    private final transient Address user;

    Stuck(Address orders, Hash32 orderId, Address user, @Nullable String refundProblem) {
      super(
          "order %s has not run, and nobody has refunded it. Its user can take the funds back.%s"
              .formatted(orderId, refundProblem == null ? "" : " " + refundProblem));
      this.orders = orders;
      this.orderId = orderId;
      this.user = user;
    }

    public Hash32 orderId() {
      return orderId;
    }

    /** Returns the call with which the order's user sends the whole input to a receiver. */
    public UnsignedXt.UnsignedCall refundTo(Address receiver) {
      return UnsignedXt.UnsignedCall.of(user, orders, OrdersContract.refund(orderId, receiver));
    }
  }

  /** An order cannot run, because its nonce is used. The payment may have been made. */
  public static final class NonceUsed extends XtException {

    NonceUsed() {
      super("this order, or another with its nonce, has run or was cancelled. Check your balances");
    }
  }

  /** The xT reached a terminal status other than the awaited one, and is not {@link Broken}. */
  public static final class Ended extends XtException {
    private final transient XtReport report;

    Ended(XtReport report) {
      super("the xT ended " + inWords(report.status(), report.reason()));
      this.report = report;
    }

    public XtReport report() {
      return report;
    }
  }

  /**
   * The xT has committed, but one of its rollups will never execute its leg. The other legs may
   * have taken effect, so sending it again could repeat them.
   */
  public static final class Broken extends XtException {
    private final transient XtReport report;

    Broken(XtReport report) {
      super(
          "part of xT %s may have taken effect. Do not send it again. It is %s"
              .formatted(report.xtId(), inWords(report.status(), report.reason())));
      this.report = report;
    }

    public XtReport report() {
      return report;
    }
  }

  /**
   * A submission or a wait has ended before its outcome was known, usually by the caller's timeout.
   * The xT or the order may still commit, so do not sign another. Repeat the call with the same
   * arguments to resume it.
   */
  public static final class TimedOut extends XtException {
    private final transient @Nullable XtId xt;

    TimedOut(@Nullable XtId xt, Duration waited, String lastState) {
      super(
          "gave up waiting for %s after %d s: %s"
              .formatted(xt == null ? "the order" : "xT " + xt, waited.toSeconds(), lastState));
      this.xt = xt;
    }

    /** Returns the xT's ID; empty for an order that has no known xT. */
    public Optional<XtId> xtId() {
      return Optional.ofNullable(xt);
    }
  }

  static String inWords(StatusName status, @Nullable XtReason reason) {
    return status + (reason == null ? "." : ". " + reason.summary());
  }
}
