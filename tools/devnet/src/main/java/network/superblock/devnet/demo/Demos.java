package network.superblock.devnet.demo;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.message.XtRequest;
import network.superblock.service.clock.WallClock;
import org.jspecify.annotations.Nullable;

/** Signs demo xTs, using nonces from the running sequencers. */
public final class Demos {

  private static final long GAS = 1_000_000;
  private static final Duration LIFETIME = Duration.ofMinutes(10);

  private final Map<ChainId, NodeClient> rollups = new TreeMap<>();
  private final RandomGenerator random;
  private final Duration lifetime;
  private volatile @Nullable NetworkId network;

  /**
   * Creates a signer of demo xTs that expire after ten minutes. It connects on first use.
   *
   * @param sequencers each sequencer's JSON-RPC URL
   * @param random generates a unique session id for each xT
   */
  public Demos(Map<ChainId, URI> sequencers, RandomGenerator random) {
    this(sequencers, random, LIFETIME);
  }

  /** Creates a signer whose xTs expire {@code lifetime} after signing. */
  public Demos(Map<ChainId, URI> sequencers, RandomGenerator random, Duration lifetime) {
    sequencers.forEach((chain, uri) -> rollups.put(chain, new NodeClient(uri)));
    this.random = random;
    this.lifetime = lifetime;
  }

  public NodeClient rollup(ChainId chain) {
    var client = rollups.get(chain);
    if (client == null) {
      throw new IllegalArgumentException("no rollup " + chain);
    }
    return client;
  }

  /** Signs a new xT with the user's pending nonces, and does not send it. */
  public XtRequest sign(Demo demo, DevKey user, ChainId a, ChainId b) {
    var xt = newXt();
    var nonces = new HashMap<ChainId, Long>();
    for (var call : new DemoCalls(a, b, user.address(), session()).of(demo)) {
      long nonce = nonces.computeIfAbsent(call.chain(), it -> rollup(it).nextNonce(user.address()));
      nonces.put(call.chain(), nonce + 1);
      var body = DevKey.unsigned(nonce, Optional.of(call.contract()), call.input(), GAS);
      xt.add(call.chain(), user.signingKey(), body);
    }
    return xt.sign();
  }

  /** Returns an xT builder with this network's id and a deadline. Thread-safe. */
  public XtBuilder newXt() {
    var known = network;
    if (known == null) {
      known = fetchNetworkId();
      network = known;
    }
    return new XtBuilder(
        known, ChainSetup.ON_ROLLUPS.mailbox(), new WallClock().instant().plus(lifetime));
  }

  /** Fetches the network id from the first sequencer that responds. */
  private NetworkId fetchNetworkId() {
    RuntimeException failure = new IllegalStateException("no sequencer is configured");
    for (var rollup : rollups.values()) {
      try {
        return new NetworkId(rollup.call("superblock_getNetwork").required("networkId").asString());
      } catch (NodeException.Unreachable e) {
        failure = e;
      }
    }
    throw failure;
  }

  private Hash32 session() {
    var session = new byte[32];
    random.nextBytes(session);
    return Hash32.of(session);
  }
}
