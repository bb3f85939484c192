package network.superblock.xtqueue.postgres;

import io.r2dbc.spi.Readable;
import network.superblock.protocol.Slot;
import network.superblock.runtime.postgres.DeposedException;
import network.superblock.runtime.postgres.LogPosition;
import network.superblock.xtqueue.fold.Epoch;
import network.superblock.xtqueue.fold.FoldCheckpoint;
import network.superblock.xtqueue.fold.OpenSlot;
import network.superblock.xtqueue.fold.Position;
import org.springframework.r2dbc.core.DatabaseClient;
import reactor.core.publisher.Mono;

/** The one row that says how far the log was folded. Written inside the writers' transactions. */
final class FoldRow {

  private final DatabaseClient database;

  FoldRow(DatabaseClient database) {
    this.database = database;
  }

  /** Begins a new epoch. */
  Mono<FoldCheckpoint> takeOver() {
    return database.sql("UPDATE fold SET epoch = epoch + 1 RETURNING *").map(FoldRow::read).one();
  }

  /** The row; fails with a {@link DeposedException} when it is of another epoch. */
  Mono<FoldCheckpoint> of(Epoch epoch) {
    return database
        .sql("SELECT * FROM fold FOR UPDATE")
        .map(FoldRow::read)
        .one()
        .doOnNext(row -> {
          if (!row.epoch().equals(epoch)) throw new DeposedException(epoch.value());
        });
  }

  Mono<Void> save(Position position, OpenSlot slot) {
    var update = "UPDATE fold SET " + LogPosition.COLUMNS + ", slot = $7, chains = $8::bigint[]";
    return new LogPosition(position.slot(), position.others())
        .bind(database.sql(update))
        .bind(6, slot.slot().value())
        .bind(7, Columns.numbers(slot.chains()))
        .fetch()
        .rowsUpdated()
        .then();
  }

  private static FoldCheckpoint read(Readable row) {
    var position = LogPosition.read(row);
    return new FoldCheckpoint(
        new Epoch(Columns.required(row, "epoch", Long.class)),
        new Position(position.slot(), position.others()),
        new OpenSlot(
            new Slot(Columns.required(row, "slot", Long.class)), Columns.chains(row, "chains")));
  }
}
