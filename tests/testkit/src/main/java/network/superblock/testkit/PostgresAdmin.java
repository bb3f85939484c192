package network.superblock.testkit;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import network.superblock.embedded.postgres.PostgresDatabase;

/** Runs an administrator's commands on a database. */
public record PostgresAdmin(PostgresDatabase database) {

  /** Where the server keeps its databases. */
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

  /** In the database itself. */
  public void inside(String... statements) {
    run(database, statements);
  }

  /** As whoever copies or moves a database does it, and some providers when its disk is full. */
  public void takeNoWrites() {
    onServer(
        "ALTER DATABASE " + database.name() + " SET default_transaction_read_only = on",
        // Those that are open would go on writing.
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '"
            + database.name()
            + "'");
  }

  /** Sessions that are open go on taking none. */
  public void takeWrites() {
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
