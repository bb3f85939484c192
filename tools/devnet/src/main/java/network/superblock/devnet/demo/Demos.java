package network.superblock.devnet.demo;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import network.superblock.devnet.chain.ChainClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;

/** Signs demo xTs against the running sequencers. */
public final class Demos {

  private static final long GAS = 1_000_000;

  private final Map<ChainId, ChainClient> rollups = new TreeMap<>();
  private final RandomGenerator random;

  /**
   * Connects to the sequencers when it needs them.
   *
   * @param sequencers the JSON-RPC of each
   * @param random gives each xT a session of its own
   */
  public Demos(Map<ChainId, URI> sequencers, RandomGenerator random) {

    sequencers.forEach((chain, uri) -> rollups.put(chain, new ChainClient(uri, chain.value())));

    this.random = random;
  }

  public ChainClient rollup(ChainId chain) {
    var client = rollups.get(chain);
    if (client == null) {
      throw new IllegalArgumentException("no rollup " + chain);
    }
    return client;
  }

  /** Signs a new xT with the user's pending nonces, and does not send it. */
  public XtRequest sign(Demo demo, DevKey user, ChainId a, ChainId b) {
    var calls = new DemoCalls(a, b, user.address(), session()).of(demo);
    return new XtRequest(List.of(sign(calls.getFirst(), user, a), sign(calls.getLast(), user, b)));
  }

  private TransactionRequest sign(DemoCalls.Invocation call, DevKey user, ChainId chain) {
    var rollup = rollup(chain);
    var nonce = rollup.nonceOf(user.address());
    var signed = rollup.sign(user, nonce, Optional.of(call.contract()), call.input(), GAS);
    return new TransactionRequest(chain, List.of(signed));
  }

  private Hash32 session() {
    var session = new byte[32];
    random.nextBytes(session);
    return Hash32.of(session);
  }
}
