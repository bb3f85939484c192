package network.superblock.sequencer.l1;

import java.time.InstantSource;
import network.superblock.clients.l1.L1Client;
import network.superblock.clients.l1.L1Properties;
import network.superblock.ethereum.ChainId;
import network.superblock.sequencer.calls.PublicClient;
import network.superblock.sequencer.proxy.EngineProxy;
import network.superblock.sequencer.status.SequencerMonitor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class SettlementConfiguration {

  /**
   * Creates the follower of the rollup's settled heads. On an OP rollup there is no such bean,
   * because op-node follows L1 for the rollup.
   */
  @Bean
  @ConditionalOnProperty("superblock.l1.url")
  @ConditionalOnMissingBean(EngineProxy.class)
  SettlementFollower settlementHealthIndicator(
      L1Client l1,
      L1Properties settings,
      ChainId chain,
      PublicClient clients,
      SequencerMonitor monitor,
      InstantSource clock) {
    var reader = new SettledHeadReader(l1, settings, chain);
    return new SettlementFollower(reader, clients.forReads(), monitor, clock, settings.poll());
  }
}
