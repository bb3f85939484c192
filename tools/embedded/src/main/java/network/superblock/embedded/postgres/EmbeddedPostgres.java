package network.superblock.embedded.postgres;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;
import network.superblock.embedded.ProcessWatchdog;
import network.superblock.embedded.ServerProcess;
import network.superblock.embedded.StartFailedException;

/** Runs a real Postgres server on loopback, with durable commits as in production. */
public final class EmbeddedPostgres implements AutoCloseable {
  private static final String LOG = "postgres.log";

  /** Excluded from a backup's first pass: lock files, and the WAL, which is copied last. */
  private static final Set<String> NOT_COPIED = Set.of("pg_wal", "postmaster.pid", "epg-lock");

  // Overrides the defaults of the Zonky library, which disable durability.
  private static final Map<String, String> SETTINGS =
      Map.of(
          "fsync", "on",
          "synchronous_commit", "on",
          "full_page_writes", "on",
          "checkpoint_timeout", "30min",
          "listen_addresses", "127.0.0.1",
          // No Unix socket: a killed Postgres would leave it and its lock file behind.
          "unix_socket_directories", "",
          "timezone", "UTC",
          "log_timezone", "UTC");

  private final DataDirectory.LockedDirectory directory;
  private final Port port;
  private final Closeable server;
  private final ProcessWatchdog watchdog;

  private EmbeddedPostgres(DataDirectory.LockedDirectory directory, Port port, Duration timeout) {
    this.directory = directory;
    this.port = port;
    try {
      this.server = launch(directory, port, timeout);
      this.watchdog = ProcessWatchdog.on(processIn(directory.root()).orElseThrow().handle(), "INT");
    } catch (IOException | RuntimeException e) {
      var reason = e.getMessage() + "\n" + directory.tail(LOG);
      throw new StartFailedException(
          "Postgres did not start in " + directory.root() + ": " + reason, e);
    }
  }

  /**
   * Stops any orphaned server in the directory, starts Postgres and waits until it responds.
   *
   * @throws StartFailedException if the port or the directory is in use, or the server fails
   */
  public static EmbeddedPostgres start(PostgresOptions options) {
    return start(options, Duration.ofSeconds(20));
  }

  static EmbeddedPostgres start(PostgresOptions options, Duration timeout) {
    var directory = options.data().lock("Postgres server");
    processIn(directory.root()).ifPresent(orphan -> orphan.stop("INT"));
    return directory.startOn(
        options.port(), port -> new EmbeddedPostgres(directory, port, timeout));
  }

  /** Finds the main process of the Postgres server that runs in a directory. */
  public static Optional<ServerProcess> processIn(Path directory) {
    return ServerProcess.find(directory.resolve("data/postmaster.pid"), directory);
  }

  private static Closeable launch(
      DataDirectory.LockedDirectory directory, Port port, Duration timeout) throws IOException {
    var data = Files.createDirectories(directory.resolve("data"));
    var output = Redirect.appendTo(directory.resolve(LOG).toFile());
    var builder =
        io.zonky.test.db.postgres.embedded.EmbeddedPostgres.builder()
            .setDataDirectory(data)
            .setCleanDataDirectory(false)
            // No shutdown hook, because the devnet stops its components in a defined order.
            .setRegisterShutdownHook(false)
            .setPort(port.number())
            .setPGStartupWait(timeout)
            .setLocaleConfig("locale", "C")
            .setOutputRedirector(output)
            .setErrorRedirector(output);
    SETTINGS.forEach(builder::setServerConfig);
    if (NobodyAccount.isNeeded()) {
      NobodyAccount.unpack();
      NobodyAccount.own(data);
      builder.setOverrideWorkingDirectory(NobodyAccount.binaries().toFile());
    }
    try {
      return builder.start();
    } catch (IOException | RuntimeException _) {
      // Retry: the first start after Postgres was killed may fail and leave a lock file behind.
      Files.deleteIfExists(data.resolve("epg-lock"));
      return builder.start();
    }
  }

  public Port port() {
    return port;
  }

  /** Returns the connection details of a database, which need not exist. */
  public PostgresDatabase database(String name) {
    return new PostgresDatabase(port, name);
  }

  /** Creates the database unless it exists. */
  public PostgresDatabase createDatabase(String name) {
    return database(name).create();
  }

  /** Takes an online Postgres base backup into a directory, from which a server can start. */
  public void backUpTo(Path other) {
    var source = directory.resolve("data");
    var target = other.resolve("data");
    try (var session = database("postgres").connect();
        var statement = session.createStatement()) {
      statement.execute("SELECT pg_backup_start('embedded', true)");
      Files.createDirectories(other);
      copy(source, target);
      try (var row = statement.executeQuery("SELECT labelfile FROM pg_backup_stop(false)")) {
        row.next();
        Files.writeString(target.resolve("backup_label"), row.getString(1));
      }
      copy(source.resolve("pg_wal"), target.resolve("pg_wal"));
    } catch (IOException | SQLException e) {
      throw new IllegalStateException("cannot back up Postgres to " + other, e);
    }
  }

  private static void copy(Path source, Path target) throws IOException {
    try {
      Files.copy(source, target);
      if (Files.isDirectory(source)) {
        try (var entries =
            Files.newDirectoryStream(
                source, it -> !NOT_COPIED.contains(it.getFileName().toString()))) {
          for (var entry : entries) {
            copy(entry, target.resolve(entry.getFileName()));
          }
        }
      }
    } catch (NoSuchFileException _) {
      // Postgres deleted the file during the backup; the WAL records that deletion.
    }
  }

  @Override
  public void close() {
    try (directory;
        watchdog) {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot stop Postgres", e);
    }
  }
}
