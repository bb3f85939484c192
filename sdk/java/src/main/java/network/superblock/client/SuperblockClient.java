package network.superblock.client;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.api.ApiLimits;
import network.superblock.api.network.NetworkReport;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.SubmissionReport;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtReport;
import network.superblock.api.xt.XtSubmission;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.OrdersContract.OnchainOrder;
import network.superblock.contracts.OrdersContract.Order;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.jsonrpc.CallGuard;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import okhttp3.Interceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;
import org.springframework.web.util.UriComponentsBuilder;
import reactor.core.publisher.Flux;

/**
 * Calls a Superblock network. Its methods block, many threads may share it, and it needs no
 * closing. A call that fails throws an {@link ApiException}. The wait methods, {@link #send},
 * {@link #relay} and {@link #submit} retry automatically; for any other, use {@link #withBackOff}.
 *
 * <p>A method that lists takes a {@code limit} from 1 to 500, or null for 50. Its {@code cursor} is
 * the {@code next} of the page before, or null for the first page.
 */
public final class SuperblockClient {

  /** A timeout that never expires, for a wait that must end with the xT's outcome. */
  public static final Duration NO_TIMEOUT = Duration.ofNanos(Long.MAX_VALUE);

  private static final int MAX_RESPONSE_BYTES = 32 << 20;

  interface ConsoleApi {
    @GetExchange("/api/v1/network")
    NetworkReport network();
  }

  private final URI url;
  private final @Nullable String apiKey;
  private final Duration timeout;
  private final int maxResponseBytes;
  private final RetryClock clock;
  private final Supplier<HttpServiceProxyFactory> proxies;
  private final Map<Class<?>, Object> apis = new ConcurrentHashMap<>();

  /** The xTs and orders that a server may have, although a call has ended without their outcome. */
  private final Set<Object> unanswered =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /**
   * Creates a client without an API key. It connects on its first call.
   *
   * @param url the network's base URL, or the direct URL of one service
   * @throws IllegalArgumentException if the URL is not http or https
   */
  public SuperblockClient(URI url) {
    this(url, null, ApiLimits.CALL_TIMEOUT, MAX_RESPONSE_BYTES, RetryClock.SYSTEM);
  }

  private SuperblockClient(
      URI url, @Nullable String apiKey, Duration timeout, int maxResponseBytes, RetryClock clock) {
    if (url.getHost() == null || !String.valueOf(url.getScheme()).matches("(?i)https?")) {
      throw new IllegalArgumentException(
          "the address must begin with http:// or https:// and a host");
    }
    this.url = url;
    this.apiKey = apiKey;
    this.timeout = timeout;
    this.clock = clock;
    this.maxResponseBytes = maxResponseBytes;
    this.proxies =
        SingletonSupplier.of(() -> HttpExchanges.proxies(url, apiKey, timeout, maxResponseBytes))
            ::obtain;
  }

  /** Returns a client that sends this API key with each call. */
  public SuperblockClient withApiKey(String key) {
    return new SuperblockClient(url, key, timeout, maxResponseBytes, clock);
  }

  /**
   * Returns a client with this response timeout instead of 30 s. An event stream's idle timeout is
   * never below {@link ApiLimits#STREAM_IDLE_TIMEOUT}.
   */
  public SuperblockClient withTimeout(Duration limit) {
    return new SuperblockClient(url, apiKey, limit, maxResponseBytes, clock);
  }

  /** Returns a client with this maximum response size in bytes, instead of 32 MiB. */
  public SuperblockClient withMaxResponseBytes(int bytes) {
    return new SuperblockClient(url, apiKey, timeout, bytes, clock);
  }

  /** Returns a client that pauses between retries on this clock. */
  SuperblockClient withClock(RetryClock other) {
    return new SuperblockClient(url, apiKey, timeout, maxResponseBytes, other);
  }

  /**
   * Returns a client of one service under the network's base URL.
   *
   * @param name as {@link #network} lists it, such as {@code sequencer-77777}
   */
  public SuperblockClient service(String name) {
    return new SuperblockClient(below("services", name), apiKey, timeout, maxResponseBytes, clock);
  }

  /** Returns this client's base URL. */
  public URI url() {
    return url;
  }

  /** Returns a rollup's JSON-RPC URL under the network's base URL. */
  public URI rpcUrl(ChainId rollup) {
    return below("rpc", rollup.toString());
  }

  /** Returns the relayer's JSON-RPC URL for wallets, which accepts sponsored transactions. */
  public URI walletRpcUrl(ChainId rollup) {
    return below("wallet", rollup.toString());
  }

  /**
   * Returns a client of a rollup's JSON-RPC, with this client's limits and API key. The console
   * does not pass the key on to the rollup.
   */
  public NodeClient rollup(ChainId rollup) {
    return nodeAt(rpcUrl(rollup));
  }

  /** Returns a client of {@link #walletRpcUrl}, with this client's limits and API key. */
  public NodeClient wallet(ChainId rollup) {
    return nodeAt(walletRpcUrl(rollup));
  }

  private NodeClient nodeAt(URI rpc) {
    Interceptor withKey =
        call -> {
          var request = call.request().newBuilder();
          if (apiKey != null) {
            request.header(HttpHeaders.AUTHORIZATION, "Bearer " + apiKey);
          }
          return call.proceed(request.build());
        };
    return new NodeClient(
        new JsonRpcClient(rpc, timeout, maxResponseBytes, CallGuard.NONE, withKey));
  }

  /** Asks the network for its name, its services and its rollups. */
  public NetworkReport network() {
    return api(ConsoleApi.class).network();
  }

  /** Returns the xT queue's API. */
  public XtApi xts() {
    return api(XtApi.class);
  }

  /** Returns the API of the relayer, which is optional in a network. */
  public RelayerApi relayer() {
    return api(RelayerApi.class);
  }

  /** Returns slot-service's API. */
  public SlotApi slots() {
    return api(SlotApi.class);
  }

  /** Returns the block store's API. */
  public BlockApi blocks() {
    return api(BlockApi.class);
  }

  /** Returns superblock-service's API. */
  public SuperblockApi superblocks() {
    return api(SuperblockApi.class);
  }

  /** Returns a p2p-gateway's API. A network's base URL routes to its first gateway. */
  public GatewayApi gateway() {
    return api(GatewayApi.class);
  }

  /** Returns the sequencer API. This client must point at a sequencer; see {@link #service}. */
  public SequencerApi sequencer() {
    return api(SequencerApi.class);
  }

  /** Returns the health and metrics API of the {@link #service} that this client points at. */
  public ActuatorApi actuator() {
    return api(ActuatorApi.class);
  }

  /**
   * Runs a call, and retries it while the network returns {@code overloaded} or {@code
   * rate-limited}, which mean that the request had no effect. Each pause lasts as long as {@code
   * Retry-After} asks, plus a random time whose bound doubles from 1 s to 8 s. See
   * docs/apps/production.md, "Overload".
   *
   * @throws ApiException.Refused the last refusal, if the next try would begin after this client's
   *     timeout, or if the thread is interrupted
   */
  public <T> T withBackOff(Supplier<T> call) {
    return new Retries(timeout, clock).whileOverloaded(call);
  }

  /**
   * Has the queue fill in nonces, gas and fees for unsigned calls, then signs and submits them as
   * an xT, as {@link #submit(XtRequest)} does. Does not wait for it to commit or abort.
   *
   * @throws XtException.Shortfall if a wrapper would go home for only a share of its amount
   * @throws XtException as {@link XtSigner#signUnique} does
   */
  public XtId send(UnsignedXt calls, XtSigner signer) {
    WayHome.requireFullPayout(this, calls);
    return submit(signer.signUnique(calls, withBackOff(() -> xts().prepare(calls))));
  }

  /**
   * Submits a signed xT, and returns its id once the queue has stored it. Idempotent. If a response
   * is lost, it sends the same bytes again until the queue responds.
   *
   * @throws ApiException with the xT's id, if the queue has not taken the xT
   */
  public XtId submit(XtRequest xt) {
    return submit(xt, NO_TIMEOUT);
  }

  /**
   * Submits a signed xT, and starts no request after the timeout.
   *
   * @throws XtException.TimedOut if it is unknown by then whether the queue has the xT
   */
  public XtId submit(XtRequest xt, Duration timeout) {
    var body = XtSubmission.of(xt);
    Submission.Request<XtId> request = _ -> requireNonNull(xts().submit(body).getBody()).xtId();
    var submission = new Submission<>(request, new Retries(timeout, clock), this.timeout);
    return resumable(xt, wasPosted -> submission.post(xt.id(), wasPosted));
  }

  /**
   * Prepares, signs and submits calls as {@link #send} does, and waits until the xT is {@code
   * INCLUDED}. If the xT aborts because its messages have changed since it was prepared, this sends
   * the calls once more. It throws as {@link #send} and {@link #waitFor(XtId)} do.
   */
  public SubmissionReport sendAndWait(UnsignedXt calls, XtSigner signer) {
    return new ReusableQuote(this, new AtomicReference<>(calls.quote())).sendAndWait(calls, signer);
  }

  /**
   * Submits a signed xT, and waits until it has the status {@code goal}, or a later one on its way
   * to L1. That usually takes one request. It throws as {@link #submit(XtRequest, Duration)} and
   * {@link #waitFor(XtId, StatusName, Duration)} do.
   */
  public SubmissionReport submitAndWait(XtRequest xt, StatusName goal, Duration timeout) {
    return submitAndWait(xt, goal, timeout, _ -> {});
  }

  /**
   * Submits a signed xT and waits for {@code goal}, reporting each of its events.
   *
   * @param onEvent runs once for each event and in their order, at first up to 10 s late
   */
  public SubmissionReport submitAndWait(
      XtRequest xt, StatusName goal, Duration timeout, Consumer<EventReport> onEvent) {
    return resumable(xt, wasPosted -> postAndWait(xt, wasPosted, goal, timeout, onEvent));
  }

  private SubmissionReport postAndWait(
      XtRequest xt,
      boolean wasPosted,
      StatusName goal,
      Duration timeout,
      Consumer<EventReport> onEvent) {
    var body = XtSubmission.of(xt);
    var retries = new Retries(timeout, clock);
    // Do not wait again after a lost response, because a proxy may have cut the wait short.
    Submission.Request<SubmissionReport> request =
        isInDoubt -> xts().submit(body, !isInDoubt && outlastsWait(retries) ? goal : null);
    var report = new Submission<>(request, retries, this.timeout).post(xt.id(), wasPosted);
    var timeline = report.timeline();
    if (timeline != null && report.status().hasReached(goal)) {
      timeline.forEach(onEvent);
      return report;
    }
    try {
      var followed = waitFor(report.xtId(), goal, retries.remaining(), onEvent);
      return new SubmissionReport(followed.xtId(), followed.status(), followed.timeline());
    } catch (ApiException.Refused refusal) {
      throw stillOpen(report.xtId(), retries, refusal);
    }
  }

  /**
   * Gives a signed order to the relayer, and returns its first xT. Idempotent. If a response is
   * lost, it sends the same order again until the relayer responds. The relayer replaces an xT that
   * fails, so follow the order with {@link #waitForOrder(SignedOrder)}.
   *
   * @throws XtException.NoReceiver if the order's receiver is a smart wallet that the receiving
   *     rollup lacks. No key belongs to that address, so tokens there may be lost for good.
   * @throws ApiException.OrderRefused if the relayer refuses an order that can still run
   * @throws XtException.NonceUsed if the order, or another with its nonce, has run
   */
  public XtId relay(SignedOrder signed) {
    return relay(signed, NO_TIMEOUT);
  }

  /**
   * Gives a signed order to the relayer, and starts no request after the timeout.
   *
   * @throws XtException.TimedOut if it is unknown by then whether the relayer has the order
   */
  public XtId relay(SignedOrder signed, Duration timeout) {
    requireReceiver(signed.chainId(), signed.order());
    var retries = new Retries(timeout, clock);
    return resumable(signed, wasPosted -> post(signed, null, wasPosted, retries));
  }

  /**
   * Waits until an order that was given to {@link #relay} is {@code INCLUDED}, or until the relayer
   * refuses it. It follows the order from each failed xT to the next, and checks that the last
   * one's logs hold the order.
   *
   * @return the report of the xT in which the order has run
   * @throws ApiException.OrderRefused if the relayer has given up an order that can still run
   * @throws ApiException.Refused if it has given up an order that has expired
   * @throws XtException.NonceUsed if the order, or another with its nonce, has run in another xT
   * @throws XtException.Broken if a rollup has lost its leg
   */
  public XtReport waitForOrder(SignedOrder signed) {
    return waitForOrder(signed, StatusName.INCLUDED, NO_TIMEOUT);
  }

  /**
   * Waits until an order's xT has the status {@code goal}, or a later one on its way to L1.
   *
   * @throws XtException.TimedOut if the time runs out first
   */
  public XtReport waitForOrder(SignedOrder signed, StatusName goal, Duration timeout) {
    var retries = new Retries(timeout, clock);
    for (var xt = post(signed, null, true, retries); ; xt = post(signed, xt, true, retries)) {
      try {
        var report = waitFor(xt, goal, retries.remaining());
        if (!OrderState.hasRunIn(rollup(signed.chainId()), signed, report)) {
          throw new ApiException.BadResponse(
              "the relayer named xT %s, which does not hold your order".formatted(xt));
        }
        return report;
      } catch (XtException.Ended | ApiException.Refused e) {
        // The relayer goes on with an order whose xT has failed, or has not reached the queue yet.
        if (e instanceof ApiException.Refused refusal && !refusal.is("not-found")) {
          throw stillOpen(xt, retries, refusal);
        }
      }
      if (!retries.pause(Duration.ZERO)) {
        throw new XtException.TimedOut(xt, retries.elapsed(), "its order may get another xT");
      }
    }
  }

  /**
   * Builds the calls with which a user opens an on-chain order. Take its fees from the relayer's
   * {@link RelayerApi#quote quote}, and give it a deadline that is several minutes away. This
   * quotes the order again with its minimum, because an order that fails locks its input.
   *
   * @param contracts a version with on-chain orders, such as {@link AppContracts#newest}
   * @throws XtException.NoReceiver as {@link #relay(SignedOrder)} does
   * @throws ApiException.Refused with {@code would-fail} if the order would fail or miss its
   *     minimum
   * @throws IllegalArgumentException if the rollup has no such contract to take the order's input,
   *     or as {@link OpenOrder#of} does
   */
  public OpenOrder buildOpenOrder(
      AppContracts contracts, ChainId chain, Address user, OnchainOrder order) {
    return build(contracts, chain, user, order, /* isLimitOrder= */ false);
  }

  /**
   * Builds the calls as {@link #buildOpenOrder} does, but accepts a minimum that the order would
   * miss now. Its input then waits in escrow, at most until the deadline.
   */
  public OpenOrder buildLimitOrder(
      AppContracts contracts, ChainId chain, Address user, OnchainOrder order) {
    return build(contracts, chain, user, order, /* isLimitOrder= */ true);
  }

  private OpenOrder build(
      AppContracts contracts,
      ChainId chain,
      Address user,
      OnchainOrder order,
      boolean isLimitOrder) {
    var node = rollup(chain);
    if (!contracts.hasOnchainOrders() || node.codeAt(contracts.orders()).isEmpty()) {
      throw new IllegalArgumentException(
          "rollup %s has no on-chain orders in version %d".formatted(chain, contracts.version()));
    }
    requireReceiver(chain, order.order());
    var allowance =
        order.token().equals(Address.ZERO)
            ? BigInteger.ZERO
            : node.read(order.token(), TokenContract.allowance(user, contracts.orders()));
    var open = OpenOrder.of(contracts, chain, user, order, allowance);
    var terms = order.order();
    if (terms.receiveAtLeast().signum() == 0) {
      WayHome.requireFullPayout(this, chain, terms.app(), terms.data());
    }
    var minimum =
        new UnsignedOrder.Minimum(
            terms.receiveChainId(), terms.receiveToken(), terms.receiver(), terms.receiveAtLeast());
    var request =
        new UnsignedOrder(
            chain,
            user,
            order.token(),
            terms.paysFromProceeds() ? order.amount() : order.amount().subtract(terms.fee()),
            terms.app(),
            terms.data(),
            null,
            terms.paysFromProceeds() ? terms.receiveToken() : null,
            contracts.orders(),
            true,
            isLimitOrder || minimum.atLeast().signum() == 0 ? null : minimum);
    var _ = withBackOff(() -> relayer().quote(request));
    return open;
  }

  /**
   * Waits until the rollup shows an on-chain order as filled, and its xT has the status {@code
   * goal} or a later one. It needs no relayer.
   *
   * @return the report of the xT that has filled the order
   * @throws XtException.Refunded with the reason, if the order has missed its deadline
   * @throws XtException.Stuck with the call that recovers the funds, if nobody refunds it
   * @throws XtException.Broken if a rollup has lost its leg
   * @throws XtException.TimedOut if the time runs out first
   */
  public XtReport waitForOpenOrder(
      AppContracts contracts, ChainId chain, Hash32 orderId, StatusName goal, Duration timeout) {
    return new OpenOrderFollower(this, chain, new Retries(timeout, clock))
        .until(contracts.orders(), orderId, goal);
  }

  /**
   * Waits for the on-chain order that a transaction opens, as {@link
   * #waitForOpenOrder(AppContracts, ChainId, Hash32, StatusName, Duration)} does.
   *
   * @throws IllegalArgumentException if the transaction has reverted, or has not opened exactly one
   *     order
   */
  public XtReport waitForOpenOrder(
      Address mailbox, ChainId chain, Hash32 transaction, StatusName goal, Duration timeout) {
    return new OpenOrderFollower(this, chain, new Retries(timeout, clock))
        .untilOpenedBy(mailbox, transaction, goal);
  }

  /**
   * Waits until an xT is {@code INCLUDED}, from which on balances and receipts show it, or until it
   * can no longer run. It throws as {@link #waitFor(XtId, StatusName, Duration)} does.
   */
  public XtReport waitFor(XtId xt) {
    return waitFor(xt, StatusName.INCLUDED, NO_TIMEOUT);
  }

  /**
   * Waits until an xT has the status {@code goal}, or a later one on its way to L1. It follows the
   * xT's event stream, and reconnects until the timeout.
   *
   * @return the xT's report at that moment
   * @throws XtException.Broken if a rollup has lost its leg
   * @throws XtException.Ended with the reason, if the xT ends in another way
   * @throws XtException.TimedOut with the last status, if the time runs out first
   * @throws ApiException if the network does not know the xT, or its response cannot be read
   */
  public XtReport waitFor(XtId xt, StatusName goal, Duration timeout) {
    return waitFor(xt, goal, timeout, _ -> {});
  }

  /**
   * Waits until an xT reaches {@code goal}, reporting each of its events.
   *
   * @param onEvent runs on another thread, once for each event and in their order; it may block
   */
  public XtReport waitFor(
      XtId xt, StatusName goal, Duration timeout, Consumer<EventReport> onEvent) {
    var report =
        follower(xt)
            .until(status -> status.hasReached(goal) || status.hasEnded(), timeout, onEvent);
    if (!report.status().hasReached(goal)) {
      throw report.status() == StatusName.BROKEN
          ? new XtException.Broken(report)
          : new XtException.Ended(report);
    }
    return report;
  }

  /** Waits for any terminal status. Unlike {@link #waitFor}, does not throw if the xT fails. */
  public XtReport waitForEnd(XtId xt, Duration timeout, Consumer<EventReport> onEvent) {
    return follower(xt).until(StatusName::hasEnded, timeout, onEvent);
  }

  /**
   * Streams an xT's events, without blocking. The stream reconnects by itself. It never completes,
   * because a settlement rollback can change even a final xT.
   */
  public Flux<EventReport> events(XtId xt) {
    return Flux.defer(() -> follower(xt).events());
  }

  private void requireReceiver(ChainId home, Order order) {
    var receiver = order.receiver();
    var far = order.receiveChainId();
    if (!far.equals(home) && isContract(home, receiver) && !isContract(far, receiver)) {
      throw new XtException.NoReceiver(receiver, far);
    }
  }

  /**
   * Returns whether an account is a contract. EIP-7702 accounts do not count, because their private
   * key works on every rollup.
   */
  private boolean isContract(ChainId chain, Address account) {
    var code = rollup(chain).codeAt(account);
    return !code.isEmpty() && !code.toHex().startsWith("ef0100");
  }

  /** Returns whether a request may take as long as the queue lets a submission wait. */
  private boolean outlastsWait(Retries retries) {
    return Stream.of(timeout, retries.remaining())
        .allMatch(limit -> limit.compareTo(ApiLimits.SUBMISSION_WAIT) > 0);
  }

  /** Posts an order. If the relayer refuses it, this finds out whether it can still run. */
  private XtId post(SignedOrder signed, @Nullable XtId lastXt, boolean wasPosted, Retries retries) {
    Submission.Request<XtId> request =
        _ -> requireNonNull(relayer().relay(signed).getBody()).xtId();
    try {
      return new Submission<>(request, retries, timeout).post(lastXt, wasPosted);
    } catch (ApiException.Refused refusal) {
      throw OrderState.afterRefusal(rollup(signed.chainId()), signed, refusal);
    }
  }

  /**
   * Runs a call that sends an xT or an order, and tells it whether an earlier call has left that
   * without an outcome. A passing refusal is then no outcome either.
   */
  private <T> T resumable(Object signed, Function<Boolean, T> call) {
    try {
      return call.apply(unanswered.contains(signed));
    } catch (XtException.TimedOut open) {
      unanswered.add(signed);
      throw open;
    }
  }

  /** Turns a refused request about an accepted xT into an exception that does not blame the xT. */
  private static XtException stillOpen(XtId xt, Retries retries, ApiException.Refused refusal) {
    return new XtException.TimedOut(
        xt, retries.elapsed(), "it may still commit. " + refusal.getMessage());
  }

  private XtFollower follower(XtId xt) {
    return new XtFollower(api(XtFollower.Calls.class), xt);
  }

  private <T> T api(Class<T> type) {
    return type.cast(apis.computeIfAbsent(type, _ -> proxies.get().createClient(type)));
  }

  private URI below(String folder, String name) {
    return UriComponentsBuilder.fromUri(url).pathSegment(folder, "{name}").build(name);
  }
}
