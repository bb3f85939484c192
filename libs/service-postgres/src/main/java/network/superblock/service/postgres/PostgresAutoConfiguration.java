package network.superblock.service.postgres;

import io.r2dbc.spi.ConnectionFactory;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.lifecycle.LifecycleAutoConfiguration;
import org.flywaydb.core.Flyway;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.data.r2dbc.convert.R2dbcCustomConversions;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;

@AutoConfiguration(
    before = LifecycleAutoConfiguration.class,
    beforeName = {
      "org.springframework.boot.r2dbc.autoconfigure.R2dbcTransactionManagerAutoConfiguration",
      "org.springframework.boot.data.r2dbc.autoconfigure.DataR2dbcAutoConfiguration"
    },
    afterName = {
      "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
      "org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration"
    })
@ConditionalOnProperty(PostgresSettings.URL)
@Import(TopicPositions.class)
public class PostgresAutoConfiguration {

  /** A service starts without Postgres; the monitor migrates when it comes. */
  @Bean
  FlywayMigrationStrategy migrateWhenReachable() {
    return _ -> {};
  }

  @Bean
  DependencyMonitor postgresHealthIndicator(Flyway flyway, ConnectionFactory connections) {
    return DependencyMonitor.of(new Postgres(flyway, connections));
  }

  @Bean
  R2dbcTransactionManager transactionManager(ConnectionFactory connections) {
    return new PostgresTransactions(connections);
  }

  @Bean
  @ConditionalOnMissingBean
  R2dbcCustomConversions r2dbcCustomConversions() {
    return ProtocolConverters.conversions();
  }
}
