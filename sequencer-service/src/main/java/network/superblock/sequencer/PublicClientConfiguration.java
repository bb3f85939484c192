package network.superblock.sequencer;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.clients.execution.geth.GethClient;
import network.superblock.clients.execution.opstack.OpClient;
import network.superblock.clients.jsonrpc.CallGuardFactory;
import network.superblock.ethereum.ChainId;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.sequencer.calls.PublicCalls;
import network.superblock.sequencer.calls.PublicClient;
import network.superblock.sequencer.calls.SecondClient;
import network.superblock.sequencer.calls.SecondClientFeed;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Connects users' calls and simulations to the execution clients. */
@Configuration(proxyBeanMethods = false)
class PublicClientConfiguration {

  private static final String SECOND_CLIENT = "superblock.sequencer.second-client.node";

  /**
   * The timeout for users' calls to geth. It is long because geth keeps working after a disconnect,
   * so a call must count against the concurrency limit until geth responds.
   */
  private static final Duration GETH_RESPONSE_TIMEOUT = Duration.ofSeconds(40);

  private final SequencerProperties settings;
  private final CallGuardFactory guards;
  private final ChainId chain;
  private final InstantSource clock;

  PublicClientConfiguration(
      SequencerProperties settings, CallGuardFactory guards, ChainId chain, InstantSource clock) {
    this.settings = settings;
    this.guards = guards;
    this.chain = chain;
    this.clock = clock;
  }

  /**
   * Chooses the execution clients that serve users. Anvil temporarily mines candidate blocks onto
   * its chain, so users' calls to it must share the block builder's connection.
   */
  @Bean
  PublicClient publicClient(ExecutionClient builders, Optional<SecondClient> second) {
    return new PublicClient(settings.engine() == null ? builders : first(), second);
  }

  @Bean
  PublicCalls publicCalls(PublicClient clients) {
    return new PublicCalls(clients, clock, settings.nodeTimeout(), settings.extraMethods());
  }

  @Bean
  @ConditionalOnProperty(SECOND_CLIENT)
  SecondClient secondClient() {
    var second = requireNonNull(settings.secondClient());
    var secret =
        requireNonNullElse(second.jwtSecretFile(), requireNonNull(settings.jwtSecretFile()));
    return new SecondClient(first(), geth("l2-second", second.node(), second.engine(), secret));
  }

  @Bean
  @ConditionalOnProperty(SECOND_CLIENT)
  SecondClientFeed secondClientHealthIndicator(SecondClient second) {
    return new SecondClientFeed(second, settings.blockTime().dividedBy(2));
  }

  private ExecutionClient first() {
    var secret = requireNonNull(settings.jwtSecretFile());
    return geth("l2-public", settings.node(), requireNonNull(settings.engine()), secret);
  }

  private ExecutionClient geth(String name, URI node, URI engine, Path secret) {
    var token = EngineToken.of(secret, clock);
    var timeout = settings.nodeTimeout();
    var largest = SequencerServiceConfiguration.MAX_RESPONSE_BYTES;
    var engineRpc =
        new JsonRpcClient(engine, timeout, largest, guards.create(name + "-engine"), token)
            .withOwnConnections();
    var rpc =
        new JsonRpcClient(node, timeout, largest, guards.create(name))
            .withOwnConnections()
            .withForwardTimeout(timeout.plus(GETH_RESPONSE_TIMEOUT));
    // OP rollups need the OP-specific client, so that simulations get its base fee and L1 fees.
    return settings.opStack() == null
        ? new GethClient(engineRpc, rpc, chain)
        : new OpClient(engineRpc, rpc, chain);
  }
}
