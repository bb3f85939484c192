package network.superblock.xtqueue;

import io.micrometer.core.instrument.MeterRegistry;
import io.r2dbc.spi.ConnectionFactory;
import java.time.InstantSource;
import java.util.function.Supplier;
import network.superblock.protocol.queue.OfferRules;
import network.superblock.runtime.http.News;
import network.superblock.runtime.inbox.Inboxes;
import network.superblock.runtime.jsonrpc.CallGuard;
import network.superblock.runtime.lifecycle.ServiceStop;
import network.superblock.runtime.postgres.Replica;
import network.superblock.runtime.tracing.XtTracer;
import network.superblock.xtqueue.admission.Examiner;
import network.superblock.xtqueue.postgres.AdmissionStore;
import network.superblock.xtqueue.postgres.FoldStore;
import network.superblock.xtqueue.postgres.OfferStore;
import network.superblock.xtqueue.postgres.QueueStore;
import network.superblock.xtqueue.postgres.XtReader;
import network.superblock.xtqueue.sequencer.SequencerClients;
import network.superblock.xtqueue.simulation.Simulator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.function.client.WebClient;
import tools.jackson.databind.json.JsonMapper;

/** Puts the replica together. */
@Configuration(proxyBeanMethods = false)
class XtQueueConfiguration {

  

  @Bean
  News xtNews() {
    return new News();
  }

  @Bean
  Examiner examiner(XtQueueProperties queue, Rollups rollups) {
    return new Examiner(queue.admissionRules(), rollups);
  }

  

  @Bean
  Housekeeping housekeeping(XtQueueProperties queue, QueueStore store, QueueMeters meters) {
    return new Housekeeping(store, queue.retention(), queue.abortMemory(), meters);
  }

  @Bean
Replica queueReplica(ConnectionFactory connections, FoldStore fold, NetworkLog topics, OfferStore store, OfferTopic topic, XtQueueProperties queue, Rollups rollups, Housekeeping housekeeping, InstantSource clock, QueueMeters meters, QueueObserver observer, ServiceStop serviceStop) {
return new Replica(connections, () -> new QueueLeader(fold, topics, new OfferWriter(store, topic, queue.offerRules(), rollups, meters), housekeeping, clock, meters), observer, serviceStop);
}
}
