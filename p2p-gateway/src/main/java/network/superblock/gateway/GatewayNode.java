package network.superblock.gateway;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import network.superblock.ethereum.ChainId;
import network.superblock.gateway.postgres.PostgresStorage;
import network.superblock.libp2p.peer.IdentityFile;
import network.superblock.preconfirmation.P2pNode;
import network.superblock.preconfirmation.PreconfirmationSdk;
import network.superblock.preconfirmation.SdkMetrics;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.lookahead.FollowedLookahead;
import network.superblock.preconfirmation.lookahead.Lookahead;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.preconfirmation.storage.MemoryStorage;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import network.superblock.preconfirmation.validation.LinkRule;
import network.superblock.service.lifecycle.ServiceStop;
import network.superblock.service.lifecycle.ServiceTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Runs the libp2p host and one preconfirmation node per chain. */
@Component
@Order(0)
public final class GatewayNode implements ServiceTask {

  private static final Logger log = LoggerFactory.getLogger(GatewayNode.class);

  private final GatewayProperties properties;
  private final BeanFactory repositories;
  private final InstantSource clock;
  private final SdkMetrics metrics;
  private final ServiceStop serviceStop;
  private final List<BiConsumer<ChainId, SdkEvent>> listeners = new CopyOnWriteArrayList<>();
  private final List<FollowedLookahead> schedules = new ArrayList<>();
  private volatile Optional<P2pNode> node = Optional.empty();
  private volatile SortedMap<ChainId, PreconfirmationSdk> chains = Collections.emptySortedMap();

  GatewayNode(
      GatewayProperties properties,
      BeanFactory repositories,
      InstantSource clock,
      SdkMetrics metrics,
      ServiceStop serviceStop) {
    this.properties = properties;
    this.repositories = repositories;
    this.clock = clock;
    this.metrics = metrics;
    this.serviceStop = serviceStop;
  }

  /** Adds a listener for all chains' preconfirmation events, delivered in order per chain. */
  public void listen(BiConsumer<ChainId, SdkEvent> listener) {
    listeners.add(listener);
  }

  public Optional<P2pNode> node() {
    return node;
  }

  /** Returns the preconfirmation node of each configured chain; empty before startup. */
  public SortedMap<ChainId, PreconfirmationSdk> chains() {
    return chains;
  }

  public boolean publishes(ChainId chain) {
    return properties.chains().stream().anyMatch(it -> it.id() == chain.value() && it.publish());
  }

  int minPeers() {
    return properties.minPeers();
  }

  @Override
  public synchronized void start() {
    var identity = IdentityFile.loadOrCreate(properties.identityFile());
    var started = P2pNode.start(properties.host(), identity, clock, metrics, properties.ban());
    node = Optional.of(started);
    log.info("the peer id is {}", identity.peerId());
    var all = new TreeMap<ChainId, PreconfirmationSdk>();
    try {
      for (var chain : properties.chains()) {
        all.put(new ChainId(chain.id()), join(started, chain));
      }
    } finally {
      chains = Collections.unmodifiableSortedMap(all);
    }
  }

  @Override
  public synchronized void stop() {
    chains.values().forEach(PreconfirmationSdk::close);
    chains = Collections.emptySortedMap();
    schedules.forEach(FollowedLookahead::close);
    schedules.clear();
    node.ifPresent(P2pNode::close);
    node = Optional.empty();
  }

  private PreconfirmationSdk join(P2pNode started, GatewayProperties.Chain chain) {
    var config = chain.config();
    var sdk =
        new PreconfirmationSdk(
            started, config, storage(config), lookahead(chain), LinkRule.DEFAULT, clock, metrics);
    var _ =
        sdk.broken()
            .thenAccept(why -> serviceStop.because("Chain " + chain.id() + " cannot go on", why));
    Thread.ofPlatform().daemon().name("gateway-events-" + chain.id()).start(() -> forward(sdk));
    if (sdk.storage().confirmedTip().isEmpty()) {
      sdk.updateHead(ConfirmedTip.at(chain.confirmed())).join();
    }
    sdk.startCatchUp().join();
    return sdk;
  }

  private Lookahead lookahead(GatewayProperties.Chain chain) {
    var lookahead = chain.lookahead();
    if (lookahead instanceof FollowedLookahead followed) {
      schedules.add(followed);
      var id = Long.toString(chain.id());
      metrics.watch(SdkMetrics.SCHEDULE_END, followed::end, "chain", id);
    }
    return lookahead;
  }

  private PreconfirmationStorage storage(SdkConfig config) {
    return switch (config.storage()) {
      case MEMORY -> new MemoryStorage(config.caches());
      case POSTGRES -> new PostgresStorage(repositories, config.chain(), config.caches());
    };
  }

  private void forward(PreconfirmationSdk sdk) {
    try {
      sdk.runWithHandler(
          event -> listeners.forEach(listener -> listener.accept(sdk.config().chain(), event)));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
