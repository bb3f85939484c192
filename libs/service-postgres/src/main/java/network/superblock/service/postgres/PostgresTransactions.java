package network.superblock.service.postgres;

import static java.util.Objects.requireNonNullElse;

import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.IsolationLevel;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;

/**
 * Leaves it to Postgres whether a transaction may write. Spring begins each with READ WRITE, which
 * overrules {@code default_transaction_read_only}: a database that was made read-only to be copied
 * or moved would take writes that the copy lacks.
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
