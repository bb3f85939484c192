package network.superblock.embedded.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;
import network.superblock.embedded.ServerProcess;
import network.superblock.embedded.TcpProxy;

/**
 * Runs a Postgres primary with two standbys, one of which must confirm each commit. A proxy routes
 * clients to the primary. Performs failovers as Patroni or a managed service would.
 */
public final class PostgresCluster implements AutoCloseable {

  /** The index of the Postgres primary among the cluster's servers. */
  public static final int PRIMARY = 0;

  private record Server(Path directory, EmbeddedPostgres postgres) {

    Server(Path directory, Port port) {
      this(directory, EmbeddedPostgres.start(PostgresOptions.keptIn(directory).on(port)));
    }

    /** Executes SQL and returns the first value of the result, or 0 if there is none. */
    long run(String sql) {
      try (var session = postgres.database("postgres").connect();
          var statement = session.createStatement()) {
        return statement.execute(sql) && statement.getResultSet().next()
            ? statement.getResultSet().getLong(1)
            : 0;
      } catch (SQLException e) {
        throw new IllegalStateException(sql + " has failed in " + directory, e);
      }
    }
  }

  private final List<Server> servers = new CopyOnWriteArrayList<>();
  private final TcpProxy link;
  private final TcpProxy replication;

  /** Starts a Postgres primary and two standbys under this absolute path. */
  public PostgresCluster(Path data) {
    var primary = new Server(data.resolve("server-0"), Port.FREE);
    servers.add(primary);
    this.link = TcpProxy.to(primary.postgres().port());
    this.replication = TcpProxy.to(primary.postgres().port());
    // The Postgres standbys inherit the replication settings through their base backups.
    List.of(
            "synchronous_standby_names = 'ANY 1 (*)'",
            "wal_keep_size = '256MB'",
            "primary_conninfo = 'host=127.0.0.1 user=postgres port=" + replication.port() + "'")
        .forEach(setting -> primary.run("ALTER SYSTEM SET " + setting));
    primary.run("SELECT pg_reload_conf()::int");
    addStandby(data.resolve("server-1"));
    addStandby(data.resolve("server-2"));
  }

  private void addStandby(Path directory) {
    DataDirectory.delete(directory.resolve("data"));
    servers.get(PRIMARY).postgres().backUpTo(directory);
    try {
      Files.createFile(directory.resolve("data/standby.signal"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    servers.add(new Server(directory, Port.FREE));
  }

  /** Creates a database, which clients reach through a proxy to the current primary. */
  public PostgresDatabase createDatabase(String name) {
    return new PostgresDatabase(Port.fixed(link.port()), name).create();
  }

  public TcpProxy link() {
    return link;
  }

  /** Returns a Postgres server's main process. */
  public ProcessHandle process(int server) {
    return EmbeddedPostgres.processIn(servers.get(server).directory()).orElseThrow().handle();
  }

  /** Restarts a Postgres primary or standby in the same role, even if it was killed. */
  public void restart(int server) {
    var old = servers.get(server);
    old.postgres().close();
    servers.set(server, new Server(old.directory(), old.postgres().port()));
  }

  /** Returns true if both Postgres standbys are streaming from the primary. */
  public boolean isInSync() {
    return servers
            .get(PRIMARY)
            .run(
                "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND sync_state = 'quorum'")
        == 2;
  }

  /**
   * Fences the primary, so that its clients get no more responses, and promotes the most up-to-date
   * standby. The old primary then becomes a new standby.
   */
  public void failOver() {
    var fenced = new ServerProcess(process(PRIMARY));
    var old = servers.remove(PRIMARY);
    link.routeTo(servers.getLast().postgres().port().number());
    link.blackhole();
    replication.cut();
    fenced.stop("QUIT");
    old.postgres().close();
    servers.sort(
        Comparator.comparingLong(it ->
            -it.run(
                "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0'")));
    var promoted = servers.get(PRIMARY);
    promoted.run("SELECT pg_promote()::int");
    List.of(link, replication).forEach(it -> it.routeTo(promoted.postgres().port().number()));
    replication.heal();
    addStandby(old.directory());
  }

  @Override
  public void close() {
    link.close();
    replication.close();
    servers.forEach(it -> it.postgres().close());
  }
}
