package network.superblock.client;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtQuote;
import network.superblock.api.xt.XtReport;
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
 * var report = swaps.send(calls, signer); // No further simulation.
 * var next = swaps.send(callsOfAnotherUser, signer);
 * }
 *
 * <p>To submit and wait by yourself, sign the result of {@link #prepare}. If that {@link
 * PreparedXt#reusesQuote reuses the quote} and its xT aborts or expires, call {@link #simulate}. See
 * docs/apps/submit.md, "Reuse a quote".
 */
public final class ReusableQuote {

  private final SuperblockClient client;
  private final AtomicReference<@Nullable XtQuote> quote = new AtomicReference<>();

  /** Starts without a quote, so the first calls are simulated. */
  public ReusableQuote(SuperblockClient client) {
    this.client = client;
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
   * Prepares, signs and submits calls, and waits until their xT is {@code COMMITTED}. If an xT from
   * a reused quote aborts or expires, this simulates the calls and sends them once more. The second
   * xT has the same nonce, so only one of the two can ever run.
   *
   * @throws XtException.WouldFail if a simulation shows that the calls would not commit
   * @throws XtException as {@link XtSigner#sign} and {@link SuperblockClient#waitFor} do
   */
  public XtReport send(UnsignedXt calls, XtSigner signer) {
    var prepared = client.withBackOff(() -> prepare(calls));
    try {
      return commit(calls, prepared, signer);
    } catch (XtException.Ended ended) {
      var status = ended.report().status();
      if (!prepared.reusesQuote() || (status != StatusName.ABORTED && status != StatusName.EXPIRED)) {
        throw ended;
      }
      var again = client.withBackOff(() -> simulate(calls));
      if (again.wouldCommit() && lastNonceOf(again) != lastNonceOf(prepared)) {
        throw ended;
      }
      return commit(calls, again, signer);
    }
  }

  private XtReport commit(UnsignedXt calls, PreparedXt prepared, XtSigner signer) {
    var xt = client.submit(signer.sign(calls, prepared));
    return client.waitFor(xt, StatusName.COMMITTED, SuperblockClient.NO_TIMEOUT);
  }

  private PreparedXt keepingQuote(Function<UnsignedXt, PreparedXt> request, UnsignedXt calls) {
    var prepared = request.apply(calls.withQuote(quote.get()));
    if (prepared.wouldCommit() && !prepared.reusesQuote()) {
      quote.set(prepared.quote());
    }
    return prepared;
  }

  /** Returns the nonce of the call that uses the mailbox. */
  private static long lastNonceOf(PreparedXt prepared) {
    return requireNonNull(prepared.legs()).getFirst().transactions().getLast().nonce();
  }
}
