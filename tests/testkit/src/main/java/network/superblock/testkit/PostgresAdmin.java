package network.superblock.testkit;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import network.superblock.embedded.postgres.PostgresDatabase;

/** Runs an administrator's commands on a database. */
public record PostgresAdmin(PostgresDatabase database) {

  /** Returns the Postgres server's data directory. */
  public Path dataDirectory() {
    try (var connection = connect(database);
        var statement = connection.createStatement();
        var rows = statement.executeQuery("SHOW data_directory")) {
      rows.next();
      return Path.of(rows.getString(1));
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  public void onServer(String... statements) {
    run(new PostgresDatabase(database.port(), "postgres"), statements);
  }

  /** Runs SQL statements in this database. */
  public void inside(String... statements) {
    run(database, statements);
  }

  /** Makes the database read-only, as happens during a migration or when a managed disk is full. */
  public void makeReadOnly() {
    onServer(
        "ALTER DATABASE " + database.name() + " SET default_transaction_read_only = on",
        // Terminate the open sessions, which could otherwise still write.
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '"
            + database.name()
            + "'");
  }

  /** Makes the database writable again. Sessions that are already open stay read-only. */
  public void makeWritable() {
    onServer("ALTER DATABASE " + database.name() + " RESET default_transaction_read_only");
  }

  private static void run(PostgresDatabase on, String... statements) {
    try (var connection = connect(on);
        var statement = connection.createStatement()) {
      for (var each : statements) {
        statement.execute(each);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Connection connect(PostgresDatabase to) throws SQLException {
    return DriverManager.getConnection(to.jdbcUrl(), to.user(), to.password());
  }
}
