package network.superblock.acceptance;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.protocol.XtId;

/** Reads and writes reputation in the queue's database. Earning much of it takes minutes. */
public final class Reputations {

  private static final String GRANT =
      """
      INSERT INTO xt_queue_service.reputation VALUES (?, ARRAY[?, ?], 100000000, now())
      ON CONFLICT (signer, chains) DO UPDATE SET gas = excluded.gas
      """;

  private Reputations() {}

  /** Gives each signer 100,000,000 gas for xTs between the rollups A and B. */
  public static void grant(TestDevnet network, List<Address> signers) throws SQLException {
    try (var connection = connect(network);
        var grant = connection.prepareStatement(GRANT)) {
      for (var signer : signers) {
        grant.setBytes(1, signer.bytes().toArray());
        grant.setLong(2, TestDevnet.A.value());
        grant.setLong(3, TestDevnet.B.value());
        grant.executeUpdate();
      }
    }
  }

  /** Returns whether reputation has covered an xT. The API says so only while the xT waits. */
  public static boolean hasCovered(TestDevnet network, XtId xt) {
    var sql = "SELECT FROM xt_queue_service.xt WHERE id = ? AND covered";
    try (var connection = connect(network);
        var query = connection.prepareStatement(sql)) {
      query.setBytes(1, xt.hash().bytes().toArray());
      return query.executeQuery().next();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Connection connect(TestDevnet network) throws SQLException {
    var database = network.devnet().infrastructure().stores().database();
    return DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
  }
}
