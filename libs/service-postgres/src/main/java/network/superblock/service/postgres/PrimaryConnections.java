package network.superblock.service.postgres;

import static io.r2dbc.spi.ConnectionFactoryOptions.HOST;
import static io.r2dbc.spi.ConnectionFactoryOptions.PROTOCOL;

import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryMetadata;
import io.r2dbc.spi.ConnectionFactoryOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import network.superblock.service.lifecycle.UnavailableException;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Connects to the primary among several Postgres hosts. The driver's own failover tries them in
 * order for each connection, so an unresponsive first host would block all others. Thread-safe.
 */
final class PrimaryConnections implements ConnectionFactory {

  /** How long the last known primary may take before the other hosts are tried too. */
  private static final Duration HEAD_START = Duration.ofMillis(500);

  private final List<ConnectionFactory> hosts;
  private volatile ConnectionFactory lastPrimary;

  private PrimaryConnections(List<ConnectionFactory> hosts) {
    this.hosts = hosts;
    this.lastPrimary = hosts.getFirst();
  }

  /** Returns the factory for options with one host or several. */
  static ConnectionFactory to(ConnectionFactoryOptions options) {
    var names = String.valueOf(options.getValue(HOST));
    if (!names.contains(",")) {
      return ConnectionFactories.get(options);
    }
    return new PrimaryConnections(
        Stream.of(names.split(",", -1))
            .map(name ->
                ConnectionFactoryOptions.builder()
                    .from(options, option -> !option.equals(PROTOCOL))
                    .from(ConnectionFactoryOptions.parse("r2dbc:postgresql://" + name))
                    .build())
            .map(ConnectionFactories::get)
            .toList());
  }

  @Override
  public Mono<Connection> create() {
    return Mono.defer(() -> {
      var expected = lastPrimary;
      return Flux.fromIterable(hosts)
          .flatMapDelayError(
              host ->
                  host.equals(expected)
                      ? connectIfPrimary(host)
                      : Mono.delay(HEAD_START).then(connectIfPrimary(host)),
              hosts.size(),
              /* prefetch= */ 1)
          .next()
          .doOnDiscard(Connection.class, PooledSessions::close)
          .onErrorMap(Exceptions::isMultiple, all -> Exceptions.unwrapMultiple(all).getFirst())
          .switchIfEmpty(Mono.error(() -> new UnavailableException(Postgres.STANDBY)));
    });
  }

  private Mono<Connection> connectIfPrimary(ConnectionFactory host) {
    return Mono.<Connection>from(host.create())
        .flatMap(connection -> {
          var isKept = new AtomicBoolean();
          return Flux.from(connection.createStatement("SELECT pg_is_in_recovery()").execute())
              .concatMap(result -> result.map((row, _) -> Boolean.FALSE.equals(row.get(0))))
              .single()
              .filter(isPrimary -> isPrimary)
              .map(_ -> {
                isKept.set(true);
                lastPrimary = host;
                return connection;
              })
              .doFinally(_ -> {
                if (!isKept.get()) {
                  PooledSessions.close(connection);
                }
              });
        });
  }

  @Override
  public ConnectionFactoryMetadata getMetadata() {
    return lastPrimary.getMetadata();
  }
}
