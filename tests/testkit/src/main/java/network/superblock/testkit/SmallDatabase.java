package network.superblock.testkit;

import network.superblock.embedded.postgres.PostgresDatabase;

/** A database on a disk of its own, which is soon full. */
public final class SmallDatabase implements AutoCloseable {

  private static final int MEBIBYTES = 24;
  private static final String NAME = "on_small_disk";

  private final SmallDisk disk;
  private final PostgresAdmin admin;

  private SmallDatabase(SmallDisk disk, PostgresAdmin admin) {
    this.disk = disk;
    this.admin = admin;
  }

  /** Creates one on the server of {@code other}, or leaves the test out and says why. */
  public static SmallDatabase beside(PostgresDatabase other) {
    var disk = SmallDisk.mount(MEBIBYTES, new PostgresAdmin(other).dataDirectory());
    var admin = new PostgresAdmin(new PostgresDatabase(other.port(), NAME));
    try {
      admin.onServer(
          "CREATE TABLESPACE small LOCATION '" + disk.directory() + "'",
          "CREATE DATABASE " + NAME + " TABLESPACE small");
      return new SmallDatabase(disk, admin);
    } catch (RuntimeException e) {
      disk.close();
      throw e;
    }
  }

  public PostgresDatabase database() {
    return admin.database();
  }

  /** Takes all room but what is left in pages that are there. */
  public void fill() {
    admin.inside("CREATE TABLE ballast (bytes text)");
    for (var size = 1_000_000; size > 1_000; size /= 2) {
      addUntilFull(size);
    }
  }

  private void addUntilFull(int size) {
    var row = "SELECT string_agg(md5(random()::text), '') FROM generate_series(1, " + size / 32;
    try {
      while (true) {
        admin.inside("INSERT INTO ballast " + row + ")");
      }
    } catch (IllegalStateException e) {
      if (!String.valueOf(e.getMessage()).contains("No space left on device")) {
        throw e;
      }
    }
  }

  /** Gives the room back. */
  public void empty() {
    admin.inside("DROP TABLE ballast");
  }

  @Override
  public void close() {
    admin.onServer("DROP DATABASE " + NAME + " WITH (FORCE)", "DROP TABLESPACE small");
    disk.close();
  }
}
