package network.superblock.client;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.api.ApiLimits;
import network.superblock.api.network.NetworkReport;
import network.superblock.api.order.OnchainOrderReport;
import network.superblock.api.order.SignedOrder;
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
   * @throws XtException as {@link XtSigner#sign} does
   */
  public XtId send(UnsignedXt calls, XtSigner signer) {
    return submit(sign(calls, signer));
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
    return new Submission<>(request, new Retries(timeout, clock), this.timeout)
        .post(xt.id(), /* wasPosted= */ false);
  }

  /**
   * Prepares, signs and submits calls as {@link #send} does, and waits until the xT is {@code
   * INCLUDED}. It throws as {@link #send} and {@link #waitFor(XtId)} do.
   */
  public SubmissionReport sendAndWait(UnsignedXt calls, XtSigner signer) {
    return submitAndWait(sign(calls, signer), StatusName.INCLUDED, NO_TIMEOUT);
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
   * Submits a signed xT and waits for {@code goal}, reporting each event since its last submission.
   *
   * @param onEvent runs once for each event and in their order, at first up to 10 s late
   */
  public SubmissionReport submitAndWait(
      XtRequest xt, StatusName goal, Duration timeout, Consumer<EventReport> onEvent) {
    var body = XtSubmission.of(xt);
    var retries = new Retries(timeout, clock);
    // Do not wait again after a lost response, because a proxy may have cut the wait short.
    Submission.Request<SubmissionReport> request =
        isInDoubt -> xts().submit(body, !isInDoubt && outlastsWait(retries) ? goal : null);
    var report =
        new Submission<>(request, retries, this.timeout).post(xt.id(), /* wasPosted= */ false);
    var timeline = report.timeline();
    if (timeline != null && report.status().hasReached(goal)) {
      timeline.forEach(onEvent);
      return report;
    }
    var followed = waitFor(report.xtId(), goal, retries.remaining(), onEvent);
    return new SubmissionReport(followed.xtId(), followed.status(), followed.timeline());
  }

  /**
   * Gives a signed order to the relayer, and returns its first xT. Idempotent. If a response is
   * lost, it sends the same order again until the relayer responds. The relayer replaces an xT that
   * fails, so follow the order with {@link #waitForOrder(SignedOrder)}.
   *
   * @throws XtException.NoReceiver if the order's receiver is a smart wallet that the receiving
   *     rollup lacks. No key belongs to that address, so tokens there may be lost for good.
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
    return submissionOf(signed, new Retries(timeout, clock)).post(null, /* wasPosted= */ false);
  }

  /**
   * Waits until an order that was given to {@link #relay} is {@code INCLUDED}, or until the relayer
   * refuses it. It follows the order from each failed xT to the next, and trusts the relayer to
   * name them.
   *
   * @return the report of the xT in which the order has run
   * @throws ApiException.Refused if the relayer has given the order up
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
    var submission = submissionOf(signed, retries);
    for (var xt = submission.post(null, true); ; xt = submission.post(xt, true)) {
      try {
        return waitFor(xt, goal, retries.remaining());
      } catch (XtException.Ended | ApiException.Refused e) {
        // The relayer goes on with an order whose xT has failed, or has not reached the queue yet.
        if (e instanceof ApiException.Refused refusal && !refusal.is("not-found")) {
          throw refusal;
        }
      }
      if (!retries.pause(Duration.ZERO)) {
        throw new XtException.TimedOut(xt, retries.elapsed(), "its order may get another xT");
      }
    }
  }

  /**
   * Builds the calls with which a user opens an on-chain order. Take its fees from the relayer's
   * {@link RelayerApi#quote quote}, and give it a deadline that is several minutes away.
   *
   * @param contracts a version with on-chain orders, such as {@link AppContracts#newest}
   * @throws XtException.NoReceiver as {@link #relay(SignedOrder)} does
   * @throws IllegalArgumentException if the rollup has no such contract to take the order's input
   */
  public OpenOrder buildOpenOrder(
      AppContracts contracts, ChainId chain, Address user, OnchainOrder order) {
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
    return OpenOrder.of(contracts, chain, user, order, allowance);
  }

  /**
   * Waits until an on-chain order is filled, and its xT has the status {@code goal} or a later one.
   * It trusts the relayer's report.
   *
   * @return the order's report, which names no xT if somebody else has filled the order
   * @throws XtException.Refunded with the reason, if the order has missed its deadline
   * @throws XtException.Broken if a rollup has lost its leg
   * @throws XtException.TimedOut if the time runs out first
   */
  public OnchainOrderReport waitForOpenOrder(Hash32 orderId, StatusName goal, Duration timeout) {
    return new OpenOrderFollower(this, new Retries(timeout, clock)).until(orderId, goal);
  }

  /**
   * Waits for the on-chain order that a transaction opens, as {@link #waitForOpenOrder(Hash32,
   * StatusName, Duration)} does.
   *
   * @throws IllegalArgumentException if the transaction has reverted, or has not opened exactly one
   *     order
   */
  public OnchainOrderReport waitForOpenOrder(
      Address mailbox, ChainId chain, Hash32 transaction, StatusName goal, Duration timeout) {
    var follower = new OpenOrderFollower(this, new Retries(timeout, clock));
    return follower.until(follower.idOpenedBy(mailbox, chain, transaction), goal);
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
   * Waits until an xT reaches {@code goal}, reporting each event since its last submission.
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
   * Streams an xT's events since its last submission, without blocking. The stream reconnects by
   * itself. It never completes, because a settlement rollback can change even a final xT.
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

  private XtRequest sign(UnsignedXt calls, XtSigner signer) {
    return signer.sign(calls, withBackOff(() -> xts().prepare(calls)));
  }

  /** Returns whether a request may take as long as the queue lets a submission wait. */
  private boolean outlastsWait(Retries retries) {
    return Stream.of(timeout, retries.remaining())
        .allMatch(limit -> limit.compareTo(ApiLimits.SUBMISSION_WAIT) > 0);
  }

  private Submission<XtId> submissionOf(SignedOrder signed, Retries retries) {
    return new Submission<>(
        _ -> requireNonNull(relayer().relay(signed).getBody()).xtId(), retries, timeout);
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
