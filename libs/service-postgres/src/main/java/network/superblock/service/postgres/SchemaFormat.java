package network.superblock.service.postgres;

import static java.util.Comparator.comparing;

import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.protocol.StoredFormat;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;

/**
 * Compares a schema's format with what the service can read. A migration's major version is the
 * format version: {@code V1_1} only adds to format 1, so a service that lacks it still runs during
 * a rolling upgrade. A service that lacks {@code V2} refuses a schema that has it.
 */
final class SchemaFormat {

  private SchemaFormat() {}

  /** Explains why the service cannot use its schema; empty if it can. Writes nothing. */
  static Optional<String> refusal(Flyway flyway) {
    var migrations = Stream.of(flyway.info().all()).filter(MigrationInfo::isVersioned).toList();
    var readable =
        migrations.stream()
            .filter(it -> it.getState().isResolved())
            .mapToInt(SchemaFormat::formatOf)
            .max()
            .orElse(0);
    var schema = "the Postgres schema " + flyway.getConfiguration().getDefaultSchema();
    return migrations.stream()
        .filter(MigrationInfo::isApplied)
        .max(comparing(MigrationInfo::getVersion))
        // PostgresSettings makes Flyway record the release in place of the database user.
        .map(last -> new StoredFormat(formatOf(last), last.getInstalledBy()))
        .flatMap(format -> format.refusal(schema, readable));
  }

  private static int formatOf(MigrationInfo migration) {
    return migration.getVersion().getMajor().intValueExact();
  }
}
