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
 * A node of one chain's preconfirmation network. It is safe for any thread and fails with an {@link
 * SdkException}. The module's README has an example.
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
  private final RequestResponder answers;
  private final GossipPublisher publisher;
  private final CatchUpDriver catchUp;
  private final TxListFetcher txLists;
  private final AtomicLong quietTicks = new AtomicLong();
  private final ScheduledExecutorService ticker =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().name("catch-up").daemon().factory(), new DiscardPolicy());

  /** Joins the chain's network. {@code links} says what the rollup demands of a block's parent. */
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
    this.answers = new RequestResponder(config, node, storage, events, metrics);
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
    answers.serve();
    node.chains.add(catchUp);
    var chain = config.chain().toString();
    metrics.watch(SdkMetrics.PENDING, () -> storage.size().pending(), "chain", chain);
    metrics.watch(SdkMetrics.HEAD, () -> head().blockNumber().value(), "chain", chain);
    metrics.watch(SdkMetrics.SYNC_STATUS, () -> ordinal(status()), "chain", chain);
    var _ = ticker.scheduleWithFixedDelay(this::tick, 0, TICK.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Executes a command. The methods below are shortcuts for it. */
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

  public CompletableFuture<PublishReceipt> publish(SignedCommitment commitment) {
    return execute(new SdkCommand.PublishCommitment(commitment));
  }

  public CompletableFuture<PublishReceipt> publish(RawTxList txList) {
    return execute(new SdkCommand.PublishTxList(txList));
  }

  /** Publishes both, the list first, and neither when one of them is wrong. */
  public CompletableFuture<PublishReceipt> publish(SignedCommitment commitment, RawTxList txList) {
    return execute(new SdkCommand.PublishBlock(commitment, txList));
  }

  public CompletableFuture<PreconfHead> requestHead(PeerId peer) {
    return execute(new SdkCommand.RequestHead(Optional.of(peer)));
  }

  public CompletableFuture<CommitmentsPage> requestCommitments(
      PeerId peer, CommitmentsRequest request) {
    return execute(new SdkCommand.RequestCommitments(Optional.of(peer), request));
  }

  public CompletableFuture<RawTxList> requestTxList(PeerId peer, Hash32 hash) {
    return execute(new SdkCommand.RequestTxList(Optional.of(peer), hash));
  }

  /** Sets the last block that L1 has confirmed. The node ignores blocks up to it. */
  public CompletableFuture<ConfirmedTip> updateHead(ConfirmedTip tip) {
    return execute(new SdkCommand.UpdateHead(tip));
  }

  /** Call it once the execution node is in sync with its chain. */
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

  /** Events from now on, read with {@link EventSubscription#nextEvent}. */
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
      // The node is closed, and every event was handed over.
    }
  }

  /** Completes only if an error ends the writer thread. Close the node then and start another. */
  public CompletableFuture<SdkException.Join> broken() {
    return writer.broken();
  }

  @Override
  public void close() {
    var gossip = node.host().gossip();
    var protocols = config.protocols();
    gossip.unsubscribe(protocols.commitmentTopic());
    gossip.unsubscribe(protocols.txListTopic());
    answers.close();
    node.chains.remove(catchUp);
    ticker.shutdownNow();

    writer.close();
    events.close();
  }

  private <R> CompletableFuture<R> from(
      Optional<PeerId> peer, Function<PeerId, CompletableFuture<R>> question) {
    return peer.or(() -> sources().stream().findFirst())
        .map(question)
        .orElseGet(
            () -> CompletableFuture.failedFuture(new SdkException.MissingPeer("nobody to ask")));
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

  /** A node without pending commitments or missing lists skips the storage at most ticks. */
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

  /** Avoids badly behaved peers unless there are no others. */
  private List<PeerId> sources() {
    var all = catchUp.peers();
    var good = all.stream().filter(peer -> !node.isAvoided(peer)).toList();
    return good.isEmpty() ? all : good;
  }
}
