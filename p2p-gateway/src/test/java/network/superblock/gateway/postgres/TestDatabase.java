package network.superblock.gateway.postgres;

import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.ConnectionPoolConfiguration;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.ethereum.ChainId;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.testkit.SharedPostgres;
import org.flywaydb.core.Flyway;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.data.r2dbc.convert.MappingR2dbcConverter;
import org.springframework.data.r2dbc.core.R2dbcEntityTemplate;
import org.springframework.data.r2dbc.dialect.PostgresDialect;
import org.springframework.data.r2dbc.mapping.R2dbcMappingContext;
import org.springframework.data.r2dbc.repository.support.R2dbcRepositoryFactory;
import org.springframework.r2dbc.core.DatabaseClient;

/** A migrated database for one test class. Each test has a chain of its own in it. */
public final class TestDatabase implements AutoCloseable {

  private final AtomicLong chains = new AtomicLong(1);
  private final ConnectionPool pool;

  private TestDatabase(ConnectionPool pool) {
    this.pool = pool;
  }

  public static TestDatabase of(Class<?> test) {
    var database = SharedPostgres.databaseOf(test);
    Flyway.configure()
        .dataSource(database.jdbcUrl(), database.user(), database.password())
        .locations("classpath:migration/p2p-gateway")
        .load()
        .migrate();
    var url = "r2dbc:" + database.url().replace("//", "//" + database.user() + ":postgres@");
    return new TestDatabase(
        new ConnectionPool(
            ConnectionPoolConfiguration.builder(ConnectionFactories.get(url)).maxSize(4).build()));
  }

  public ConnectionPool pool() {
    return pool;
  }

  public ChainId newChain() {
    return new ChainId(chains.getAndIncrement());
  }

  /** Lists whose count is not the number of commitments that name them, with their chain. */
  public List<String> miscountedLists() {
    return DatabaseClient.create(pool)
        .sql(
            """
            SELECT list.chain_id || ' ' || encode(list.hash, 'hex') AS name FROM txlist AS list
            WHERE refs <> (SELECT count(*) FROM commitment AS known
              WHERE known.chain_id = list.chain_id AND known.txlist_hash = list.hash)
            """)
        .mapValue(String.class)
        .all()
        .toStream()
        .toList();
  }

  @Override
  public void close() {
    pool.dispose();
  }

  static PostgresStorage storage(
      ConnectionFactory connections, ChainId chain, SdkConfig.Caches caches) {
    var conversions = new PreconfirmationConverters().preconfirmationConversions();
    var mapping = new R2dbcMappingContext();
    mapping.setSimpleTypeHolder(conversions.getSimpleTypeHolder());
    var factory =
        new R2dbcRepositoryFactory(
            new R2dbcEntityTemplate(
                DatabaseClient.create(connections),
                PostgresDialect.INSTANCE,
                new MappingR2dbcConverter(mapping, conversions)));
    var beans = new StaticListableBeanFactory();
    for (var type :
        List.of(CommitmentRepository.class, TxListRepository.class, PendingRepository.class)) {
      beans.addBean(type.getName(), factory.getRepository(type));
    }
    return new PostgresStorage(beans, chain, caches);
  }
}
