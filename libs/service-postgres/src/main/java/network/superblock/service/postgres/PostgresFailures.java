package network.superblock.service.postgres;

import io.r2dbc.spi.R2dbcNonTransientResourceException;
import io.r2dbc.spi.R2dbcTransientException;
import network.superblock.service.lifecycle.FailureClassifier;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.transaction.CannotCreateTransactionException;

/** Identifies the exceptions that indicate a Postgres outage. */
final class PostgresFailures implements FailureClassifier {

  @Override
  public boolean isOutage(Throwable failure) {
    return failure instanceof DataAccessResourceFailureException
        // Any failure to begin a transaction is an outage, even "permission denied": the driver
        // reports that for a connection lost during TLS negotiation.
        || failure instanceof CannotCreateTransactionException
        || failure instanceof TransientDataAccessException
        || failure instanceof R2dbcTransientException
        || failure instanceof R2dbcNonTransientResourceException;
  }
}
