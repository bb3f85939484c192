package network.superblock.client;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.SubmissionReport;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtQuote;
import network.superblock.api.xt.XtReport;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the quote for calls of one shape, so that the network simulates only the first of them.
 * Calls have the same shape if they differ only in their senders, ether and arguments. Use one
 * instance for each kind of call that you repeat. Many threads may share it.
 *
 * {@snippet :
 * var swaps = new ReusableQuote(client);
 * var shown = swaps.simulate(calls).legs(); // Optional: the results to show to a user.
 * var report = swaps.sendAndWait(calls, signer); // No further simulation.
 * var next = swaps.sendAndWait(callsOfAnotherUser, signer);
 * }
 *
 * <p>To submit and wait by yourself, sign the result of {@link #prepare}. If that {@link
 * PreparedXt#reusesQuote reuses the quote} and its xT aborts or expires, call {@link #simulate}.
 * See docs/apps/submit.md, "Reuse a quote".
 */
public final class ReusableQuote {

  private final SuperblockClient client;
  private final AtomicReference<@Nullable XtQuote> quote;

  /** Starts without a quote, so the first calls are simulated. */
  public ReusableQuote(SuperblockClient client) {
    this(client, new AtomicReference<>());
  }

  ReusableQuote(SuperblockClient client, AtomicReference<@Nullable XtQuote> quote) {
    this.client = client;
    this.quote = quote;
  }

  /** Shares the kept quote with another client of the network, such as one with another API key. */
  public ReusableQuote through(SuperblockClient other) {
    return new ReusableQuote(other, quote);
  }

  /**
   * Prepares calls as {@link XtApi#prepare} does, but without a simulation if they have the shape
   * of the kept quote. Otherwise their quote replaces it.
   */
  public PreparedXt prepare(UnsignedXt calls) {
    return keepingQuote(client.xts()::prepare, calls);
  }

  /** Prepares calls with a simulation, and updates the kept quote so that it covers them. */
  public PreparedXt simulate(UnsignedXt calls) {
    return keepingQuote(client.xts()::prepareWithSimulation, calls);
  }

  /**
   * Prepares, signs and submits calls, and waits until their xT is {@code INCLUDED}. If an xT from
   * a reused quote aborts, or expires at its default deadline, this simulates the calls and sends
   * them once more. It does the same if a simulated xT aborts because its messages have changed.
   *
   * @throws XtException.WouldFail if a simulation shows that the calls would not commit
   * @throws XtException as {@link XtSigner#sign} and {@link SuperblockClient#waitFor} do
   */
  public SubmissionReport sendAndWait(UnsignedXt calls, XtSigner signer) {
    WayHome.requireFullPayout(client, calls);
    var prepared = client.withBackOff(() -> prepare(calls));
    try {
      return commit(calls, prepared, signer);
    } catch (XtException.Ended ended) {
      if (!mayBeOutdated(calls, prepared, ended.report())) {
        throw ended;
      }
      return commit(calls, client.withBackOff(() -> simulate(calls)), signer);
    }
  }

  /** Returns whether an xT may have failed only because of the state that it was prepared in. */
  private static boolean mayBeOutdated(UnsignedXt calls, PreparedXt prepared, XtReport ended) {
    var reason = ended.reason();
    var lacksMessage = reason != null && reason.cause() == Cause.MESSAGE_MISSING;
    return switch (ended.status()) {
      case ABORTED -> prepared.reusesQuote() || lacksMessage;
      case EXPIRED -> prepared.reusesQuote() && calls.deadline() == null;
      default -> false;
    };
  }

  private SubmissionReport commit(UnsignedXt calls, PreparedXt prepared, XtSigner signer) {
    return client.submitAndWait(
        signer.signUnique(calls, prepared), StatusName.INCLUDED, SuperblockClient.NO_TIMEOUT);
  }

  private PreparedXt keepingQuote(Function<UnsignedXt, PreparedXt> request, UnsignedXt calls) {
    var prepared = request.apply(calls.withQuote(quote.get()));
    if (prepared.wouldCommit() && !prepared.reusesQuote()) {
      quote.set(prepared.quote());
    }
    return prepared;
  }
}
