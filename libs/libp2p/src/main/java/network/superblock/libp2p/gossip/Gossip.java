package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import network.superblock.libp2p.gossip.api.GossipConfig;
import network.superblock.libp2p.gossip.api.GossipStats;
import network.superblock.libp2p.gossip.api.PublishResult;
import network.superblock.libp2p.gossip.api.Validator;
import network.superblock.libp2p.gossip.api.Verdict;
import network.superblock.libp2p.multistream.NoCommonProtocol;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.proto.Rpc;
import network.superblock.libp2p.swarm.Connection;
import network.superblock.libp2p.swarm.StreamOpener;
import network.superblock.libp2p.swarm.Swarm;
import network.superblock.libp2p.swarm.SwarmListener;
import network.superblock.libp2p.wire.ProtocolViolation;
import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes and receives gossipsub messages. Thread-safe and non-blocking: a dedicated thread runs
 * the router.
 */
public final class Gossip implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Gossip.class);
  private static final Duration HEARTBEAT = Duration.ofMillis(500);
  private static final String V1_2 = "/meshsub/1.2.0";
  private static final List<String> PROTOCOLS = List.of(V1_2, "/meshsub/1.1.0", "/meshsub/1.0.0");

  private final GossipConfig config;
  private final Executor validation;
  private final GossipRouter router;
  private final ScheduledThreadPoolExecutor actor;
  private final SerialExecutor inbox;
  private final Map<String, TopicValidator> validations = new ConcurrentHashMap<>();
  private final Map<PeerId, GossipLink> links = new ConcurrentHashMap<>();

  private final Swarm swarm;
  // The peers whose outbound queue was too full for the message being published.
  private final SortedSet<PeerId> saturated = new TreeSet<>();

  /** A gossip topic's message validator, and the executor that calls it in order. */
  private record TopicValidator(Validator validator, SerialExecutor lane) {}

  /**
   * Starts gossipsub on the host's connections.
   *
   * @param validation runs the application's message validators
   */
  public Gossip(Swarm swarm, GossipConfig config, InstantSource clock, Executor validation) {
    this.swarm = swarm;
    this.config = config;

    this.validation = validation;
    var signer =
        new MessageSigner(config.signatures(), swarm.identity(), clock.millis() * 1_000_000);
    this.router = new GossipRouter(config, signer, new Random(), System.nanoTime());
    this.actor =
        new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().name("gossip").daemon().factory());
    this.inbox = new SerialExecutor(actor);

    actor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    var heartbeat = HEARTBEAT.toNanos();
    Runnable beat = () -> step(new GossipEvent.HeartbeatDue());
    var _ = actor.scheduleAtFixedRate(beat, heartbeat, heartbeat, TimeUnit.NANOSECONDS);
    var inbound = new InboundStreams(new ReassemblyBudget(config.reassemblyBytes()), this::receive);
    for (var protocol : PROTOCOLS) {
      swarm.handle(protocol, inbound);
    }
    swarm.watch(inbound);
    swarm.watch(new Connections());
  }

  /**
   * Subscribes to a topic. The validator is called once per message, serially and in arrival order.
   *
   * @throws IllegalStateException if the topic is already subscribed
   */
  public void subscribe(String topic, Validator validator) {
    var added = new TopicValidator(validator, new SerialExecutor(validation));
    if (validations.putIfAbsent(topic, added) != null) {
      throw new IllegalStateException("subscribed already: " + topic);
    }
    post(new GossipEvent.TopicJoined(topic));
  }

  public void unsubscribe(String topic) {
    validations.remove(topic);
    post(new GossipEvent.TopicLeft(topic));
  }

  /**
   * Publishes to a topic, subscribed or not.
   *
   * @throws IllegalArgumentException when the message does not fit into a frame
   */
  public CompletionStage<PublishResult> publish(String topic, ByteString data) {
    if (data.size() > GossipConfig.MAX_RPC_BYTES - 1024) {
      throw new IllegalArgumentException("message of " + data.size() + " bytes");
    }
    return callOnActor(() -> {
      saturated.clear();
      var authored =
          (GossipEffect.Authored) step(new GossipEvent.MessageAuthored(topic, data)).getLast();
      var queued = new TreeSet<>(authored.recipients());
      queued.removeAll(saturated);
      return new PublishResult(authored.id(), queued, new TreeSet<>(saturated));
    });
  }

  /** Sets the application-specific component of a peer's gossipsub score. */
  public void score(PeerId peer, double score) {
    post(new GossipEvent.ApplicationScored(peer, score));
  }

  /** Returns a snapshot of gossipsub's peer scores, topic meshes and message counters. */
  public CompletionStage<GossipStats> stats() {
    return callOnActor(router::stats);
  }

  /** Stops the gossip router immediately, and discards its queued messages. */
  @Override
  public void close() {
    actor.shutdownNow();
  }

  private void receive(Connection from, Rpc rpc, Runnable done) {
    post(new GossipEvent.RpcReceived(from.peer(), rpc));
    execute(done);
  }

  private List<GossipEffect> step(GossipEvent event) {
    try {
      var effects = router.on(event, System.nanoTime());
      effects.forEach(this::applyEffect);
      return effects;
    } catch (RuntimeException e) {
      // An exception from one event must not stop gossipsub's periodic heartbeat.
      log.error("gossip step failed", e);
      return List.of();
    }
  }

  private void applyEffect(GossipEffect effect) {
    switch (effect) {
      case GossipEffect.Send send -> send(send);
      case GossipEffect.Validate request -> validate(request);
      case GossipEffect.Authored _ -> {}
    }
  }

  private void send(GossipEffect.Send send) {
    var encoded = send.rpc().toByteString();
    for (var peer : send.to()) {
      var link = links.get(peer);
      var isQueued = link == null || link.outbox.offer(encoded, send.priority());
      if (!isQueued && send.priority() == GossipEffect.Priority.OWN) {
        saturated.add(peer);
      }
    }
  }

  private void validate(GossipEffect.Validate request) {
    var chosen = validations.get(request.id().topic());
    if (chosen == null) {
      post(new GossipEvent.MessageValidated(request.id(), Verdict.IGNORE));
    } else {
      chosen.lane().execute(() -> validate(request, chosen.validator()));
    }
  }

  private void validate(GossipEffect.Validate request, Validator validator) {
    try {
      var _ =
          validator
              .validate(request.message())
              .whenComplete((verdict, failure) -> onValidated(request.id(), verdict, failure));
    } catch (RuntimeException e) {
      onValidated(request.id(), Verdict.IGNORE, e);
    }
  }

  private void onValidated(LocalId id, Verdict verdict, @Nullable Throwable failure) {
    if (failure != null) {
      log.warn("validator of {} failed", id.topic(), failure);
    }
    post(new GossipEvent.MessageValidated(id, failure == null ? verdict : Verdict.IGNORE));
  }

  private void post(GossipEvent event) {
    execute(() -> step(event));
  }

  private void execute(Runnable task) {
    if (!actor.isShutdown()) {
      inbox.execute(task);
    }
  }

  private <T> CompletionStage<T> callOnActor(Supplier<T> query) {
    var response = CompletableFuture.supplyAsync(query, this::execute);
    if (actor.isShutdown()) {
      response.completeExceptionally(new IllegalStateException("closed"));
    }
    return response;
  }

  /** Tells the gossip router when a peer's first connection opens and its last one closes. */
  private final class Connections implements SwarmListener {

    @Override
    public void opened(Connection connection, boolean first) {
      if (first) {
        openLink(connection);
      }
    }

    @Override
    public void closed(Connection connection, boolean last) {
      var peer = connection.peer();
      if (last) {
        links.remove(peer);
        post(new GossipEvent.PeerLost(peer));
        return;
      }
      var link = links.get(peer);
      if (link == null || link.connection != connection) {
        return;
      }
      // Our gossip stream to this peer has lost its connection. Reopen it on another one, if any.
      post(new GossipEvent.PeerLost(peer));
      validation.execute(() -> swarm.connection(peer).ifPresent(this::openLink));
    }

    private void openLink(Connection connection) {
      var link = new GossipLink(connection);
      links.put(connection.peer(), link);
      var dialled = connection.direction() == Connection.Direction.OUTBOUND;
      post(new GossipEvent.PeerConnected(connection.peer(), dialled));
      link.open();
    }
  }

  /** The outbound gossip stream to a peer. Reopened a few times if the peer resets it. */
  private final class GossipLink implements StreamOpener, StreamListener {

    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final int MAX_ATTEMPTS = 4;

    private final Connection connection;
    private final PeerOutbox outbox = new PeerOutbox(config.outboundBytes());
    private int attempts;

    GossipLink(Connection connection) {
      this.connection = connection;
    }

    void open() {
      attempts++;
      connection.open(PROTOCOLS, this);
    }

    @Override
    public StreamListener opened(YamuxStream stream, String protocol) {
      post(new GossipEvent.VersionAgreed(connection.peer(), protocol.equals(V1_2)));
      outbox.attach(stream);
      return this;
    }

    @Override
    public void failed(Throwable cause) {
      if (attempts < MAX_ATTEMPTS && !(cause instanceof NoCommonProtocol)) {
        var _ = connection.schedule(RETRY, this::open);
      } else if (links.remove(connection.peer(), this)) {
        post(new GossipEvent.PeerLost(connection.peer()));
      }
    }

    @Override
    public void received(YamuxStream stream, ByteBuf bytes) {
      throw new ProtocolViolation("the peer writes to our gossip stream");
    }

    @Override
    public void aborted(YamuxStream stream) {
      outbox.detach();
      failed(new IOException("the peer reset the stream"));
    }

    @Override
    public void drained(YamuxStream stream) {
      outbox.flush();
    }
  }
}
