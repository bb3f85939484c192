package network.superblock.blockstore.execution;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.TreeMap;
import network.superblock.blockstore.BlockStoreProperties;
import network.superblock.blockstore.BlockStoreProperties.VerifyingClientProperties;
import network.superblock.blockstore.ChainArchive;
import network.superblock.protocol.ChainId;
import network.superblock.runtime.execution.ExecutionClient;
import network.superblock.runtime.execution.geth.EngineToken;
import network.superblock.runtime.execution.geth.GethClient;
import network.superblock.runtime.jsonrpc.CallGuard;
import network.superblock.runtime.jsonrpc.JsonRpcClient;
import network.superblock.runtime.l1.RegistryReader;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.unit.DataSize;
import org.springframework.web.reactive.function.client.WebClient;
import tools.jackson.databind.json.JsonMapper;

/** Makes the verifying clients. */
@Configuration(proxyBeanMethods = false)
class ExecutionConfiguration {

  private static final DataSize LARGEST_ANSWER = DataSize.ofMegabytes(1);

  @Bean
  ConfiguredClients verifyingClientsHealthIndicator(
      BlockStoreProperties store,
      ChainArchive archive,
      RegistryReader registry,
      EngineClients engines,
      MeterRegistry meters) {
    var clients = new TreeMap<ChainId, VerifyingClient>();
    store
        .verifyingClients()
        .forEach((id, properties) -> {
          var chain = new ChainId(id);
          clients.put(chain, new VerifyingClient(chain, engines.of(chain, properties), archive));
        });
    return new ConfiguredClients(clients, registry, meters);
  }

  @Bean
  EngineClients engineClients(
      WebClient.Builder http,
      JsonMapper json,
      CallGuard.Registries registries,
      InstantSource clock) {
    return (chain, properties) -> {
      var guard = new CallGuard("verifying-" + chain, properties.timeout(), registries);
      var authorized = http.clone().filter(EngineToken.of(properties.jwtSecretFile(), clock));
      var engine = new JsonRpcClient(authorized, json, properties.engine(), LARGEST_ANSWER, guard);
      return new GethClient(engine, engine, chain);
    };
  }

  /** Opens an execution client by its Engine API. */
  interface EngineClients {
    ExecutionClient of(ChainId chain, VerifyingClientProperties properties);
  }
}
