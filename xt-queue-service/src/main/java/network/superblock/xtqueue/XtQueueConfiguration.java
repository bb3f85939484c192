package network.superblock.xtqueue;

import io.r2dbc.spi.ConnectionFactory;
import java.time.InstantSource;
import network.superblock.runtime.http.News;
import network.superblock.runtime.lifecycle.ServiceStop;
import network.superblock.runtime.postgres.Replica;
import network.superblock.xtqueue.admission.Examiner;
import network.superblock.xtqueue.postgres.FoldStore;
import network.superblock.xtqueue.postgres.OfferStore;
import network.superblock.xtqueue.postgres.QueueStore;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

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
  Replica queueReplica(
      ConnectionFactory connections,
      FoldStore fold,
      NetworkLog topics,
      OfferStore store,
      OfferTopic topic,
      XtQueueProperties queue,
      Rollups rollups,
      Housekeeping housekeeping,
      InstantSource clock,
      QueueMeters meters,
      QueueObserver observer,
      ServiceStop serviceStop) {
    return new Replica(
        connections,
        () ->
            new QueueLeader(
                fold,
                topics,
                new OfferWriter(store, topic, queue.offerRules(), rollups, meters),
                housekeeping,
                clock,
                meters),
        observer,
        serviceStop);
  }
}
