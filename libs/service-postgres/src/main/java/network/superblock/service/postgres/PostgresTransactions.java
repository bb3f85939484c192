package network.superblock.service.postgres;

import static java.util.Objects.requireNonNullElse;

import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.IsolationLevel;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;

/**
 * Begins transactions without Spring's explicit READ WRITE, which would override Postgres's {@code
 * default_transaction_read_only}. An operator can thus make the database read-only while copying
 * it, and no write is missing from the copy.
 */
final class PostgresTransactions extends R2dbcTransactionManager {

  PostgresTransactions(ConnectionFactory connections) {
    super(connections);
  }

  /**
   * Begins a writing transaction with only an isolation level, by default read committed. Omitting
   * READ WRITE lets a read-only database reject the writes.
   */
  @Override
  protected io.r2dbc.spi.TransactionDefinition createTransactionDefinition(
      TransactionDefinition wanted) {
    if (wanted.isReadOnly()) {
      return super.createTransactionDefinition(wanted);
    }
    var level = resolveIsolationLevel(wanted.getIsolationLevel());
    return requireNonNullElse(level, IsolationLevel.READ_COMMITTED);
  }
}
