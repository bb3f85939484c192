package network.superblock.libp2p.swarm;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.swarm.Connection.Direction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dials and accepts libp2p connections, and runs their handshakes. Thread-safe. */
public final class Swarm implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Swarm.class);
  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
  private static final int EVENT_LOOPS = 2;
  private static final int EXTRA_WINDOW_BYTES = 64 << 20;

  /** The maximum read buffer size, so that one system call reads several Noise messages. */
  private static final int MAX_READ_BYTES = 256 * 1024;

  private static final WriteBufferWaterMark WRITES =
      new WriteBufferWaterMark(64 * 1024, 256 * 1024);

  private final Identity identity;
  private final Map<String, StreamHandler> protocols = new ConcurrentHashMap<>();
  private final Semaphore windows = new Semaphore(EXTRA_WINDOW_BYTES);
  private final RandomGenerator jitter;
  private final EventLoopGroup loops;
  private final ChannelGroup sockets = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final Bans bans = new Bans(System::nanoTime);
  private final ConnectionTable table;
  private final SwarmConfig config;
  private final Set<Multiaddr> staticPeers = ConcurrentHashMap.newKeySet();

  public Swarm(SwarmConfig config, Identity identity) {
    this(config, identity, new Random());
  }

  Swarm(SwarmConfig config, Identity identity, RandomGenerator jitter) {
    this.config = config;
    this.identity = identity;
    this.jitter = jitter;
    var threads = new DefaultThreadFactory("libp2p", true);
    this.loops = new MultiThreadIoEventLoopGroup(EVENT_LOOPS, threads, NioIoHandler.newFactory());
    this.table = new ConnectionTable(config, bans);
  }

  public Identity identity() {
    return identity;
  }

  /** Registers a protocol handler for all current and future connections. */
  public void handle(String protocol, StreamHandler handler) {
    if (!protocol.startsWith("/")) {
      throw new IllegalArgumentException("no slash: " + protocol);
    }
    if (protocols.putIfAbsent(protocol, handler) != null) {
      throw new IllegalArgumentException(protocol + " is served already");
    }
  }

  /** Unregisters a protocol handler. Streams that are already open continue. */
  public void unhandle(String protocol) {
    protocols.remove(protocol);
  }

  public SortedSet<String> protocols() {
    return new TreeSet<>(protocols.keySet());
  }

  public void watch(SwarmListener listener) {
    table.watch(listener);
  }

  /** Binds a TCP address and returns it; port 0 takes a free port. Blocks. */
  public Multiaddr listen(Multiaddr address) {
    var binding =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .childHandler(initializer(this::accept))
            .bind(resolve(address))
            .awaitUninterruptibly();
    if (!binding.isSuccess()) {
      throw new CompletionException(binding.cause());
    }
    sockets.add(binding.channel());
    return Multiaddr.tcp((InetSocketAddress) binding.channel().localAddress());
  }

  /**
   * Connects to a peer. If the address has a peer id, the remote id must match, and an existing
   * connection is reused.
   *
   * @return the connection, or fails with {@link DialFailed}
   */
  public CompletionStage<Connection> dial(Multiaddr address) {
    var existing = address.peerId().flatMap(this::connection);
    if (existing.isPresent()) {
      return CompletableFuture.completedFuture(existing.get());
    }
    if (address.peerId().map(bans::isBanned).orElse(false)) {
      return failed("banned: " + address);
    }
    if (!table.startHandshake(Direction.OUTBOUND)) {
      return failed("too many dials at once");
    }
    return CompletableFuture.supplyAsync(
            () -> connect(address, resolve(address)), Thread::startVirtualThread)
        .thenCompose(connecting -> connecting)
        .whenComplete((_, _) -> table.endHandshake(Direction.OUTBOUND))
        .exceptionallyCompose(
            e -> CompletableFuture.failedFuture(new DialFailed("dial " + address, e)));
  }

  /** Dials this peer now, and again with back-off whenever the connection is lost. */
  public void keepConnected(Multiaddr address) {
    if (staticPeers.add(address)) {
      redial(address);
    }
  }

  private void redial(Multiaddr address) {
    var attempts =
        RetryConfig.custom()
            .maxAttempts(Integer.MAX_VALUE)
            .intervalFunction(failures -> config.redialMillis(failures, jitter))
            .retryOnException(_ -> !loops.isShuttingDown());
    var retry = Retry.of("dial " + address, attempts.build());
    retry.getEventPublisher().onRetry(event -> log.debug("{}", event));
    retry
        .executeCompletionStage(loops, () -> dial(address))
        .thenAccept(connection -> watchStaticPeer(address, connection.peer()));
  }

  private void watchStaticPeer(Multiaddr address, PeerId peer) {
    if (loops.isShuttingDown()) {
      return;
    }
    Runnable check =
        () -> {
          if (connection(peer).isPresent()) {
            watchStaticPeer(address, peer);
          } else {
            redial(address);
          }
        };
    var _ = loops.schedule(check, config.redialMillis(1, jitter), TimeUnit.MILLISECONDS);
  }

  public List<Connection> connections() {
    return table.all();
  }

  public Optional<Connection> connection(PeerId peer) {
    return table.of(peer).stream().findFirst();
  }

  public void disconnect(PeerId peer) {
    table.of(peer).forEach(Connection::close);
  }

  /** Disconnects a peer and rejects its connections for the given time. */
  public void ban(PeerId peer, Duration time) {
    bans.ban(peer, time);
    disconnect(peer);
  }

  /** Disconnects all peers, and returns when every socket is closed. */
  @Override
  public void close() {

    table.all().forEach(Connection::close);
    sockets.close().awaitUninterruptibly(2, TimeUnit.SECONDS);
    loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  private void accept(Channel channel) {
    if (!table.startHandshake(Direction.INBOUND)) {
      var _ = channel.close();
      return;
    }
    var remote = Multiaddr.tcp((InetSocketAddress) channel.remoteAddress());
    var upgrade = new Upgrade(identity, protocols, windows, Direction.INBOUND, remote);
    upgrade.install(channel);
    var _ =
        upgrade
            .result()
            .thenCompose(connection -> admit(channel, connection))
            .whenComplete((_, failure) -> {
              table.endHandshake(Direction.INBOUND);
              if (failure != null) {
                log.debug("inbound {}: {}", remote, failure.toString());
              }
            });
  }

  private CompletionStage<Connection> connect(Multiaddr address, InetSocketAddress socket) {
    var upgrade = new Upgrade(identity, protocols, windows, Direction.OUTBOUND, address);
    var connecting =
        new Bootstrap()
            .group(loops)
            .channel(NioSocketChannel.class)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
            .handler(initializer(upgrade::install))
            .register();
    var channel = connecting.syncUninterruptibly().channel();
    var admitted = upgrade.result().thenCompose(connection -> admit(channel, connection));
    channel
        .connect(socket)
        .addListener(done -> {
          if (!done.isSuccess()) {
            upgrade.fail(channel, done.cause());
          }
        });
    return admitted;
  }

  private CompletionStage<Connection> admit(Channel channel, Connection connection) {
    var refusal = table.add(connection);
    if (refusal.isPresent()) {
      connection.close();
      return CompletableFuture.failedFuture(new DialFailed(refusal.get()));
    }
    channel.closeFuture().addListener(_ -> table.remove(connection));
    return CompletableFuture.completedFuture(connection);
  }

  /**
   * Looks up the socket address of a TCP multiaddr. It blocks for DNS, so it must not run on an
   * event loop.
   */
  private static InetSocketAddress resolve(Multiaddr address) {
    var endpoint = address.tcpEndpoint().orElseThrow(() -> new IllegalArgumentException("not TCP"));
    return new InetSocketAddress(endpoint.getHostString(), endpoint.getPort());
  }

  private static CompletionStage<Connection> failed(String reason) {
    return CompletableFuture.failedFuture(new DialFailed(reason));
  }

  private ChannelInitializer<Channel> initializer(Consumer<Channel> initialization) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        sockets.add(channel);
        channel.config().setOption(ChannelOption.TCP_NODELAY, true);
        channel.config().setWriteBufferWaterMark(WRITES);
        channel
            .config()
            .setRecvByteBufAllocator(new AdaptiveRecvByteBufAllocator(64, 2048, MAX_READ_BYTES));
        initialization.accept(channel);
      }
    };
  }
}
