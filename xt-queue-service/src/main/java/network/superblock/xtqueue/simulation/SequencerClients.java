package network.superblock.xtqueue.simulation;

import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Function;
import network.superblock.clients.jsonrpc.CallGuardFactory;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import network.superblock.ethereum.signature.Signer;
import network.superblock.jsonrpc.CallGuard;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.messages.Sender;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.jsonrpc.CallTrace;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.simulation.QueueToken;
import network.superblock.service.simulation.SimulationPurpose;
import network.superblock.xtqueue.SequencerEndpoints;
import network.superblock.xtqueue.simulation.SimulationException.Kind;
import okhttp3.Interceptor;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Makes authenticated calls from the queue to the rollups' sequencers. There are no retries and no
 * circuit breaker, because a user can make a call slow on purpose. Thread-safe.
 */
@Component
final class SequencerClients {

  private static final long MAX_RESPONSE_BYTES = 2 << 20;

  /**
   * The threads for calls to sequencers. Unbounded, since callers limit concurrency, and in a
   * bounded pool users' calls could delay the queue's own.
   */
  static final Scheduler THREADS =
      Schedulers.fromExecutorService(Executors.newVirtualThreadPerTaskExecutor());

  private record Use(ChainId chain, SimulationPurpose purpose) {}

  private final SequencerEndpoints endpoints;
  private final CallGuardFactory guards;
  private final NetworkId network;
  private final Sender sender;
  private final Signer signer;
  private final InstantSource clock;
  private final XtSimulator.Timeouts timeouts;
  private final Map<ChainId, CallGuard> guardsByChain = new ConcurrentHashMap<>();
  private final UserPseudonyms pseudonyms = new UserPseudonyms();
  private final Map<Use, QueueToken> tokens = new ConcurrentHashMap<>();

  SequencerClients(
      SequencerEndpoints endpoints,
      CallGuardFactory guards,
      NetworkId network,
      Sender sender,
      Signer signer,
      InstantSource clock,
      Optional<XtSimulator.Timeouts> timeouts) {
    this.timeouts = timeouts.orElse(XtSimulator.Timeouts.DEFAULT);
    this.endpoints = endpoints;
    this.guards = guards;
    this.network = network;
    this.sender = sender;
    this.signer = signer;
    this.clock = clock;
  }

  /**
   * Makes JSON-RPC calls to a rollup's sequencer. Fails with a {@link SimulationException} that
   * names the rollup.
   *
   * @param calls may throw an {@link IllegalArgumentException} for an unparsable response
   */
  <T> Mono<T> ask(ChainId chain, Requester requester, Function<JsonRpcClient, T> calls) {
    return Mono.defer(() -> Mono.justOrEmpty(endpoints.endpointOf(chain)))
        .switchIfEmpty(fail(Kind.SEQUENCER_UNRESPONSIVE, chain, "no endpoint is registered for it"))
        .publishOn(THREADS)
        .map(endpoint ->
            CallTrace.callFor(
                requester.name(), () -> calls.apply(client(chain, requester, endpoint))))
        .onErrorResume(failure ->
            switch (failure) {
              case UnavailableException _ ->
                  fail(Kind.SEQUENCER_UNRESPONSIVE, chain, "it does not respond");
              case JsonRpcException e ->
                  fail(Kind.SEQUENCER_DECLINED, chain, UntrustedText.clean(e.nodeMessage()));
              case MalformedResponseException _, IllegalArgumentException _ ->
                  fail(Kind.SEQUENCER_DECLINED, chain, "its response cannot be read");
              default -> Mono.error(failure);
            });
  }

  /**
   * Creates a sequencer client whose headers carry the queue's authentication token and the
   * requesting user's pseudonym, if any. All these clients share their connections.
   */
  private JsonRpcClient client(ChainId chain, Requester requester, URI endpoint) {
    var use = new Use(chain, requester.purpose());
    Interceptor withNames =
        call -> {
          var headers =
              call.request().headers().newBuilder().set(QueueToken.HEADER, token(use).header());
          if (requester.purpose() == SimulationPurpose.USER) {
            var user = CallerName.parse(requester.name());
            headers.addUnsafeNonAscii(QueueToken.USER_HEADER, pseudonyms.nameAt(chain, user));
          }
          return call.proceed(call.request().newBuilder().headers(headers.build()).build());
        };
    var guard = guardsByChain.computeIfAbsent(chain, _ -> guards.create("sequencer-" + chain));
    var timeout = timeouts.of(requester.purpose()).call();
    return new JsonRpcClient(endpoint, timeout, MAX_RESPONSE_BYTES, guard, withNames);
  }

  private QueueToken token(Use use) {
    var now = clock.instant();
    var known = tokens.get(use);
    if (known != null && isFresh(known, now)) {
      return known;
    }
    var token = QueueToken.sign(network, use.chain(), use.purpose(), sender, signer, now);
    tokens.put(use, token);
    return token;
  }

  private static boolean isFresh(QueueToken token, Instant now) {
    return Math.abs(now.getEpochSecond() - token.issuedAt()) < QueueToken.RENEWAL.toSeconds();
  }

  private static <T> Mono<T> fail(Kind kind, ChainId chain, String detail) {
    return Mono.error(() -> SimulationException.at(chain, kind, detail));
  }
}
