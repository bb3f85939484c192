package network.superblock.embedded.postgres;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Set;
import network.superblock.embedded.Port;

/** One database and all that a client needs to connect to it. */
public record PostgresDatabase(Port port, String name) {

  /** Lower case, so that it means the same quoted and unquoted; 63 bytes are Postgres' limit. */
  private static final String NAME = "[a-z][a-z0-9_]{0,62}";

  // Postgres reports a duplicate database, or a unique violation if two creations race.
  private static final Set<String> ALREADY_EXISTS = Set.of("42P04", "23505");

  public PostgresDatabase {
    if (!name.matches(NAME)) {
      throw new IllegalArgumentException("not a database name: " + name);
    }
  }

  /** Creates it unless it exists. */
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

  /** The server trusts everyone on loopback; this is for clients that insist on a password. */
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
