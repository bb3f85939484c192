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
   * Creates the bean that polls L1 for the rollup's settled blocks. An OP rollup has none, because
   * op-node follows L1 for it.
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
