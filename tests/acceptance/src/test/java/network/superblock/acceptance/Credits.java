package network.superblock.acceptance;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import network.superblock.ethereum.Address;

/** Writes credit into the queue's database. Earning it for generous gas limits takes minutes. */
public final class Credits {

  private static final String GRANT =
      """
      INSERT INTO xt_queue_service.credit VALUES (?, ARRAY[?, ?], 100000000, now())
      ON CONFLICT (signer, chains) DO UPDATE SET gas = excluded.gas
      """;

  private Credits() {}

  /** Gives each signer 100,000,000 gas for xTs between the rollups A and B. */
  public static void grant(TestDevnet network, List<Address> signers) throws SQLException {
    var database = network.devnet().infrastructure().database();
    try (var connection =
            DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
        var grant = connection.prepareStatement(GRANT)) {
      for (var signer : signers) {
        grant.setBytes(1, signer.bytes().toArray());
        grant.setLong(2, TestDevnet.A.value());
        grant.setLong(3, TestDevnet.B.value());
        grant.executeUpdate();
      }
    }
  }
}
