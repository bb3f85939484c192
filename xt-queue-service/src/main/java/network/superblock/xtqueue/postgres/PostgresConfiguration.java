package network.superblock.xtqueue.postgres;

import network.superblock.protocol.queue.XtLifecycle;
import network.superblock.xtqueue.XtQueueProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What is kept in Postgres. */
@Configuration(proxyBeanMethods = false)
class PostgresConfiguration {

  @Bean
  XtLifecycle xtLifecycle(XtQueueProperties queue) {
    return new XtLifecycle(queue.queueRules());
  }

  @Bean
  AdmissionStore admissionStore(QueueTransactions transactions, XtQueueProperties queue) {
    return new AdmissionStore(transactions, queue.admissionRules());
  }

  @Bean
  OfferStore offerStore(QueueTransactions transactions, XtQueueProperties queue) {
    return new OfferStore(transactions, queue.offerRules().maxPerChain());
  }
}
