package network.superblock.testkit;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.embedded.Port;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.embedded.postgres.PostgresOptions;

/** Runs one Postgres server for all tests of this JVM: embedded, or in a container. */
public final class SharedPostgres {

  private static final int LONGEST_NAME = 40;
  private static final AtomicInteger TESTS = new AtomicInteger();
  private static final Port PORT =
      Containers.ENABLED ? Containers.startPostgres() : startEmbedded();

  private SharedPostgres() {}

  /** Creates a new, empty database named after the test class. */
  public static PostgresDatabase databaseOf(Class<?> test) {
    var name = test.getSimpleName().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
    var readable = name.substring(0, Math.min(name.length(), LONGEST_NAME));
    return new PostgresDatabase(PORT, "test_" + TESTS.incrementAndGet() + "_" + readable).create();
  }

  private static Port startEmbedded() {
    var server = EmbeddedPostgres.start(PostgresOptions.temporary());
    Runtime.getRuntime().addShutdownHook(new Thread(server::close));
    return server.port();
  }
}
