package network.superblock.preconfirmation;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import network.superblock.ethereum.Hash32;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.api.HeadSyncStatus;
import network.superblock.preconfirmation.api.PublishReceipt;
import network.superblock.preconfirmation.api.SdkCommand;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.lookahead.Lookahead;
import network.superblock.preconfirmation.ssz.CommitmentsPage;
import network.superblock.preconfirmation.ssz.CommitmentsRequest;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import network.superblock.preconfirmation.validation.CommitmentRules;
import network.superblock.preconfirmation.validation.LinkRule;
import network.superblock.preconfirmation.validation.ValidationOutcome;
import network.superblock.preconfirmation.validation.ValidationReason;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of one chain's preconfirmation network. It is thread-safe. The module's README has an
 * example. The messages and their rules are those of {@code docs/specification.md} in the package
 * {@code preconfirmation-p2p} of taikoxyz/taiko-mono. Numbers below are the defaults of {@link
 * SdkConfig}.
 *
 * <p>Each future fails with an {@link SdkException}, which {@code join} wraps in a {@code
 * CompletionException}.
 *
 * <h2>Publishing</h2>
 *
 * <p>The node checks a message as its peers would, stores it, and then sends it. The receipt counts
 * the peers for which it was queued; gossip has no acknowledgement. The future fails with:
 *
 * <ul>
 *   <li>{@link SdkException.Validation} if the message breaks a rule, its parent or its slot's
 *       signer is unknown, or its slot is over. Nothing was sent, and {@code reason()} names the
 *       rule.
 *   <li>{@link SdkException.MissingPeer} if no peer listened in 3 attempts, 500 ms apart. The
 *       message is stored, and peers can fetch it.
 *   <li>{@link SdkException.Backpressure} if the node's queue, its list storage or the queues of
 *       all peers are full. Publish it again later.
 *   <li>{@link SdkException.Timeout} if the slot ended before a peer got it. It is stored.
 *   <li>{@link SdkException.Storage}, {@link SdkException.Network}, {@link SdkException.Shutdown}
 *       or {@link SdkException.Join} if the storage, the host or the node has failed or stopped.
 * </ul>
 *
 * <h2>Requests</h2>
 *
 * <p>A request asks one peer once, and stores nothing. The node sends a peer at most 6 requests of
 * one kind in 10 seconds. Further ones are delayed. The future fails with:
 *
 * <ul>
 *   <li>{@link SdkException.MissingPeer} if the peer is not connected.
 *   <li>{@link SdkException.Timeout} if no response came within 10 seconds of sending.
 *   <li>{@link SdkException.Network} if the peer does not carry this chain or drops the request.
 *   <li>{@link SdkException.Decode} if the response is malformed, too large or does not match the
 *       request. This lowers the peer's score.
 * </ul>
 */
public final class PreconfirmationSdk implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(PreconfirmationSdk.class);
  private static final Duration TICK = Duration.ofMillis(250);
  private static final int QUIET_TICKS = 8;

  private final P2pNode node;
  private final SdkConfig config;
  private final PreconfirmationStorage storage;
  private final EventBus events;
  private final CommitmentImporter importer;
  private final WriterThread writer;
  private final PeerRequests requests;
  private final RequestResponder responder;
  private final GossipPublisher publisher;
  private final CatchUpDriver catchUp;
  private final TxListFetcher txLists;
  private final AtomicLong quietTicks = new AtomicLong();
  private final ScheduledExecutorService ticker =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().name("catch-up").daemon().factory(), new DiscardPolicy());

  /** Creates a node that joins a rollup's preconfirmation gossip network. */
  public PreconfirmationSdk(
      P2pNode node,
      SdkConfig config,
      PreconfirmationStorage storage,
      Lookahead lookahead,
      LinkRule links,
      InstantSource clock,
      SdkMetrics monitoring) {
    var metrics = config.metrics() ? monitoring : SdkMetrics.NONE;
    var rules = new CommitmentRules(config, lookahead, links, clock);
    var gossip = node.host().gossip();
    this.node = node;
    this.config = config;
    this.storage = storage;
    this.events = new EventBus(config.channels().events());
    this.importer =
        new CommitmentImporter(rules, storage, events, clock, config.caches().pendingTtl());
    this.writer =
        new WriterThread("preconfirmation-" + config.chain(), config.channels().commands());
    this.requests = new PeerRequests(node, config, metrics);
    this.responder = new RequestResponder(config, node, storage, events, metrics);
    var validator =
        new GossipValidator(config, node, rules, storage, importer, writer, events, clock, metrics);
    this.publisher = new GossipPublisher(config, gossip, validator, importer, writer, metrics);
    this.catchUp =
        new CatchUpDriver(config, storage, events, validator, requests, ticker, this::fetchTxLists);
    var schedule = new FetchSchedule(config.timeouts());
    this.txLists =
        new TxListFetcher(config, schedule, storage, requests, this::sources, this::store, clock);

    events.listen(this::follow);
    gossip.subscribe(config.protocols().commitmentTopic(), validator::commitment);
    gossip.subscribe(config.protocols().txListTopic(), validator::txList);
    responder.serve();
    node.chains.add(catchUp);
    var chain = config.chain().toString();
    metrics.watch(SdkMetrics.PENDING, () -> storage.size().pending(), "chain", chain);
    metrics.watch(SdkMetrics.HEAD, () -> head().blockNumber().value(), "chain", chain);
    metrics.watch(SdkMetrics.SYNC_STATUS, () -> ordinal(status()), "chain", chain);
    var _ = ticker.scheduleWithFixedDelay(this::tick, 0, TICK.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Executes a command on the gossip node, such as publishing a block or querying a peer. */
  @SuppressWarnings("unchecked")
  public <R> CompletableFuture<R> execute(SdkCommand<R> command) {
    return (CompletableFuture<R>)
        switch (command) {
          case SdkCommand.PublishCommitment(var commitment) ->
              publisher.publish(Optional.of(commitment), Optional.empty());
          case SdkCommand.PublishTxList(var txList) ->
              publisher.publish(Optional.empty(), Optional.of(txList));
          case SdkCommand.PublishBlock(var commitment, var txList) ->
              publisher.publish(Optional.of(commitment), Optional.of(txList));
          case SdkCommand.RequestHead(var peer) -> from(peer, requests::head);
          case SdkCommand.RequestCommitments(var peer, var request) ->
              from(peer, helper -> requests.commitments(helper, request));
          case SdkCommand.RequestTxList(var peer, var hash) ->
              from(peer, helper -> requests.txList(helper, hash));
          case SdkCommand.UpdateHead(var tip) ->
              writer.execute(() -> importer.confirm(tip)).thenApply(_ -> tip);
          case SdkCommand.StartCatchUp _ -> beginCatchUp();
          case SdkCommand.NoticeReorg(var first) -> reorganise(first);
        };
  }

  /**
   * Gossips a preconfirmation without its transaction list, on {@code
   * /taiko/<chainId>/0/preconfirmationCommitments}. Use it if the list is already published, or if
   * the preconfirmation has no list and only announces that its sequencer hands over (EOP). See
   * {@link PreconfirmationSdk} for the errors.
   *
   * @param commitment must be signed by the signer of its slot. Its {@code timestamp} and {@code
   *     submissionWindowEnd} are seconds since 1970.
   * @return a receipt with the commitment's message id and the number of peers, at least 1
   */
  public CompletableFuture<PublishReceipt> publish(SignedCommitment commitment) {
    return execute(new SdkCommand.PublishCommitment(commitment));
  }

  /**
   * Gossips a block's transaction list without its preconfirmation, on {@code
   * /taiko/<chainId>/0/rawTxLists}. The node deletes the list unless a preconfirmation references
   * it within {@link SdkConfig.Caches#pendingTtl}. See {@link PreconfirmationSdk} for the errors.
   *
   * @param txList the list (1 byte to 2 MiB, never parsed) and its keccak256 hash, as built by
   *     {@link RawTxList#of}
   * @return a receipt with the list's message id and the number of peers, at least 1
   */
  public CompletableFuture<PublishReceipt> publish(RawTxList txList) {
    return execute(new SdkCommand.PublishTxList(txList));
  }

  /**
   * Gossips a block's transaction list, then its preconfirmation. Sends neither if one is invalid.
   * See {@link PreconfirmationSdk} for the errors.
   *
   * @param commitment as for {@link #publish(SignedCommitment)}
   * @param txList as for {@link #publish(RawTxList)}. Its hash must be the commitment's {@code
   *     rawTxListHash}.
   * @return a receipt with both message ids, and the smaller of the two messages' recipient counts
   */
  public CompletableFuture<PublishReceipt> publish(SignedCommitment commitment, RawTxList txList) {
    return execute(new SdkCommand.PublishBlock(commitment, txList));
  }

  /**
   * Requests a peer's highest block with {@code /taiko/<chainId>/preconf/1/get_head}. The response
   * is unsigned, so it is only the peer's claim. See {@link PreconfirmationSdk} for the errors.
   *
   * @return the block's number, and the end of its slot in Unix seconds. Both are zero if the peer
   *     knows no block.
   */
  public CompletableFuture<PreconfHead> requestHead(PeerId peer) {
    return execute(new SdkCommand.RequestHead(Optional.of(peer)));
  }

  /**
   * Requests a page of preconfirmation commitments from a peer, with {@code
   * /taiko/<chainId>/preconf/1/get_commitments_by_number}. Only their count and order are checked;
   * use {@link #startCatchUp} to fetch fully validated ones. See {@link PreconfirmationSdk} for the
   * errors.
   *
   * @param request the first block number (inclusive) and the maximum number of commitments
   * @return at most 256 commitments with rising block numbers. The page may be short, empty or have
   *     gaps.
   */
  public CompletableFuture<CommitmentsPage> requestCommitments(
      PeerId peer, CommitmentsRequest request) {
    return execute(new SdkCommand.RequestCommitments(Optional.of(peer), request));
  }

  /**
   * Requests a block's transaction list from a peer, with {@code
   * /taiko/<chainId>/preconf/1/get_raw_txlist}. Fails with {@link SdkException.MissingData} if the
   * peer does not have it. See {@link PreconfirmationSdk} for the other errors.
   *
   * @param hash the {@code rawTxListHash} of a commitment
   * @return the list, of 1 byte to 2 MiB, verified against {@code hash}
   */
  public CompletableFuture<RawTxList> requestTxList(PeerId peer, Hash32 hash) {
    return execute(new SdkCommand.RequestTxList(Optional.of(peer), hash));
  }

  /** Sets the last block that L1 has confirmed. The node ignores blocks up to it. */
  public CompletableFuture<ConfirmedTip> updateHead(ConfirmedTip tip) {
    return execute(new SdkCommand.UpdateHead(tip));
  }

  /** Starts fetching missed preconfirmations. Call it once the execution client is in sync. */
  public CompletableFuture<HeadSyncStatus> startCatchUp() {
    return execute(new SdkCommand.StartCatchUp());
  }

  public HeadSyncStatus status() {
    return catchUp.status();
  }

  public PreconfHead head() {
    return storage.head();
  }

  public PreconfirmationStorage storage() {
    return storage;
  }

  public SdkConfig config() {
    return config;
  }

  /** Subscribes to the gossip node's future events; see {@link EventSubscription#nextEvent}. */
  public EventSubscription subscribe() {
    return events.subscribe();
  }

  /** Hands events to a listener until the node is closed, on the calling thread. */
  public void runWithHandler(Consumer<SdkEvent> listener) throws InterruptedException {
    try (var subscription = subscribe()) {
      while (true) {
        subscription.nextEvent(Duration.ofHours(1)).ifPresent(listener);
      }
    } catch (SdkException.Shutdown _) {
      // The node has closed, and all events were delivered to the listener.
    }
  }

  /** Returns a future that completes on a fatal error. Then close and replace this node. */
  public CompletableFuture<SdkException.Join> broken() {
    return writer.broken();
  }

  @Override
  public void close() {
    var gossip = node.host().gossip();
    var protocols = config.protocols();
    gossip.unsubscribe(protocols.commitmentTopic());
    gossip.unsubscribe(protocols.txListTopic());
    responder.close();
    node.chains.remove(catchUp);
    ticker.shutdownNow();

    writer.close();
    events.close();
  }

  private <R> CompletableFuture<R> from(
      Optional<PeerId> peer, Function<PeerId, CompletableFuture<R>> request) {
    return peer.or(() -> sources().stream().findFirst())
        .map(request)
        .orElseGet(() ->
            CompletableFuture.failedFuture(new SdkException.MissingPeer("no peer is available")));
  }

  private CompletableFuture<HeadSyncStatus> beginCatchUp() {
    catchUp.executionSynced();
    return CompletableFuture.completedFuture(catchUp.status());
  }

  private CompletableFuture<UInt256> reorganise(UInt256 first) {
    return writer
        .submit(() -> importer.reorganise(first))
        .thenApply(head -> {
          events.publish(new SdkEvent.ReorgNoticed(first));
          catchUp.reorganised(head.blockNumber());
          return first;
        });
  }

  /**
   * Periodically prunes old data, retries pending preconfirmations and fetches missing transaction
   * lists. An idle node skips most runs to avoid storage queries.
   */
  private void tick() {
    var isQuiet = catchUp.status() instanceof HeadSyncStatus.Live && txLists.isIdle();
    if (quietTicks.incrementAndGet() % QUIET_TICKS > 0 && isQuiet) {
      return;
    }
    var _ = writer.execute(importer::housekeep);
    if (!(status() instanceof HeadSyncStatus.Idle)) {
      fetchTxLists();
    }
  }

  private CompletableFuture<ValidationOutcome> store(RawTxList fetched) {
    return writer.submit(() -> importer.txList(fetched, SdkEvent.Origin.REQUEST));
  }

  private void fetchTxLists() {
    try {
      txLists.fetch(catchUp.status() instanceof HeadSyncStatus.Syncing);
    } catch (RuntimeException e) {
      log.debug("cannot fetch lists now", e);
    }
  }

  private void follow(SdkEvent event) {
    if (event instanceof SdkEvent.CommitmentPending) {
      quietTicks.set(-QUIET_TICKS);
    }
    if (event instanceof SdkEvent.HeadChanged) {
      catchUp.headMoved();
    }
    if (event instanceof SdkEvent.CommitmentPending(var _, var reason)
        && reason == ValidationReason.MISSING_PARENT) {
      catchUp.parentMissing();
    }
  }

  private static int ordinal(HeadSyncStatus status) {
    return switch (status) {
      case HeadSyncStatus.Idle _ -> 0;
      case HeadSyncStatus.Discovering _ -> 1;
      case HeadSyncStatus.Syncing _ -> 2;
      case HeadSyncStatus.Live _ -> 3;
    };
  }

  /** Returns the peers to send requests to. Low-scoring peers are used only as a last resort. */
  private List<PeerId> sources() {
    var all = catchUp.peers();
    var good = all.stream().filter(peer -> !node.isAvoided(peer)).toList();
    return good.isEmpty() ? all : good;
  }
}
