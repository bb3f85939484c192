package network.superblock.testkit;

import network.superblock.embedded.postgres.PostgresDatabase;

/** A database on its own small filesystem, for disk-full tests. */
public final class SmallDatabase implements AutoCloseable {

  private static final int MEBIBYTES = 24;
  private static final String NAME = "on_small_disk";

  private final SmallDisk disk;
  private final PostgresAdmin admin;

  private SmallDatabase(SmallDisk disk, PostgresAdmin admin) {
    this.disk = disk;
    this.admin = admin;
  }

  /**
   * Creates a database on a small tmpfs, in the same Postgres server as the given database. Skips
   * the test if the tmpfs cannot be mounted.
   */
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

  /** Fills the database's disk. Small writes may still succeed, if they fit into existing pages. */
  public void fill() {
    disk.fill();
  }

  /** Frees the disk space without connecting to Postgres, which may refuse on a full disk. */
  public void empty() {
    disk.empty();
  }

  @Override
  public void close() {
    admin.onServer("DROP DATABASE " + NAME + " WITH (FORCE)", "DROP TABLESPACE small");
    disk.close();
  }
}
