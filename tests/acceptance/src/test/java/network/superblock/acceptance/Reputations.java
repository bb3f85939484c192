package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import network.superblock.api.xt.EventReport;
import network.superblock.ethereum.Address;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.VoteRefusal;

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

  /**
   * Asserts that reputation has covered an xT. An xT loses its stake if a vote blames it for a slow
   * trial, which a stalled machine can cause. No other cause may have taken it.
   */
  public static void assertCovered(TestDevnet network, XtId xt) {
    var blames =
        requireNonNull(network.console().xts().get(xt).timeline()).stream()
            .map(EventReport::reason)
            .filter(it -> it != null && Boolean.TRUE.equals(it.blamed()))
            .toList();
    assertThat(blames).allMatch(it -> it.cause() == VoteRefusal.Cause.TOO_SLOW);
    assertThat(hasCovered(network, xt) || !blames.isEmpty())
        .as("reputation covers %s", xt)
        .isTrue();
  }

  private static Connection connect(TestDevnet network) throws SQLException {
    var database = network.devnet().infrastructure().stores().database();
    return DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
  }
}
