package network.superblock.acceptance.bank;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.embedded.postgres.PostgresOptions;

/** One Postgres server, which a test can restart, back up and restore. */
final class SinglePostgres implements AutoCloseable {

  private final Path folder;
  private final Path backup;
  private EmbeddedPostgres server;

  SinglePostgres(Path data) {
    this.folder = data.resolve("postgres");
    this.backup = data.resolve("backup");
    this.server = EmbeddedPostgres.start(PostgresOptions.keptIn(folder).on(Port.findFree()));
  }

  PostgresDatabase createDatabase() {
    return server.createDatabase("superblock");
  }

  ProcessHandle process() {
    return EmbeddedPostgres.processIn(folder).orElseThrow().handle();
  }

  void restart() {
    server.close();
    start();
  }

  void backUp() {
    server.backUpTo(backup);
  }

  /** Restarts the server with the files of its backup. */
  void restore() {
    server.close();
    var tables = folder.resolve("data");
    DataDirectory.delete(tables);
    assertThat(backup.resolve("data").toFile().renameTo(tables.toFile())).isTrue();
    start();
  }

  private void start() {
    server = EmbeddedPostgres.start(PostgresOptions.keptIn(folder).on(server.port()));
  }

  @Override
  public void close() {
    server.close();
  }
}
