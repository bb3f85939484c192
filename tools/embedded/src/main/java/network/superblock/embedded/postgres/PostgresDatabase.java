package network.superblock.embedded.postgres;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Set;
import network.superblock.embedded.Port;

/** The connection details of one Postgres database. */
public record PostgresDatabase(Port port, String name) {

  /** Valid database names: lower case, so quoting is irrelevant, and at most 63 bytes. */
  private static final String NAME = "[a-z][a-z0-9_]{0,62}";

  // Postgres reports a duplicate database, or a unique violation if two creations race.
  private static final Set<String> ALREADY_EXISTS = Set.of("42P04", "23505");

  public PostgresDatabase {
    if (!name.matches(NAME)) {
      throw new IllegalArgumentException("not a database name: " + name);
    }
  }

  /** Creates the database unless it exists. */
  public PostgresDatabase create() {
    try (var connection = new PostgresDatabase(port, "postgres").connect();
        var statement = connection.createStatement()) {
      statement.execute("CREATE DATABASE " + name);
    } catch (SQLException e) {
      if (!ALREADY_EXISTS.contains(String.valueOf(e.getSQLState()))) {
        throw new IllegalStateException("cannot create database " + name, e);
      }
    }
    return this;
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(jdbcUrl(), user(), password());
  }

  public String host() {
    return "127.0.0.1";
  }

  public String user() {
    return "postgres";
  }

  /** Returns a dummy password for clients that require one. The server trusts loopback. */
  public String password() {
    return "postgres";
  }

  public String url() {
    return "postgresql://" + port.address() + "/" + name;
  }

  public String jdbcUrl() {
    return "jdbc:" + url();
  }
}
