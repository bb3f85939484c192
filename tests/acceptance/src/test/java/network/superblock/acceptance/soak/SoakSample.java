package network.superblock.acceptance.soak;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.Endpoints;
import network.superblock.testkit.ProcessMemory;
import network.superblock.testkit.RunningService;

/**
 * Measures what the network in this JVM occupies at one moment.
 *
 * @param resident the JVM's resident set, in MiB
 * @param besides the part of it that is not the heap
 * @param heap what is used of its heap after a collection, in MiB
 * @param database all tables and indexes in Postgres, in MiB
 * @param lag how many records the services' readers still have before them, all partitions
 */
record SoakSample(double resident, double besides, double heap, double database, double lag) {

  private static final double MIB = 1024 * 1024;

  static SoakSample of(Devnet devnet) throws IOException, SQLException {
    var memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    var heap = memory.getHeapMemoryUsage();
    var resident = ProcessMemory.of(ProcessHandle.current()) / MIB;
    return new SoakSample(
        resident,
        resident - heap.getCommitted() / MIB,
        heap.getUsed() / MIB,
        database(devnet),
        lag(devnet.endpoints()));
  }

  private static double database(Devnet devnet) throws SQLException {
    var database = devnet.infrastructure().stores().database();
    try (var connection =
            DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
        var statement = connection.createStatement();
        var rows = statement.executeQuery("SELECT pg_database_size(current_database())")) {
      rows.next();
      return rows.getLong(1) / MIB;
    }
  }

  private static double lag(Endpoints at) {
    var services = new ArrayList<>(at.sequencers().values());
    services.addAll(at.gateways().values());
    services.addAll(
        List.of(
            at.slotService(), at.xtQueueService(), at.blockStoreService(), at.superblockService()));
    return services.stream()
        .flatMap(service -> new RunningService(service).prometheus().lines())
        .filter(line -> line.startsWith("kafka_consumer_fetch_manager_records_lag{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .filter(Double::isFinite)
        .sum();
  }
}
