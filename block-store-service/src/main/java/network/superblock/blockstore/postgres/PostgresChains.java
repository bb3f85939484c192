package network.superblock.blockstore.postgres;

import static network.superblock.blockstore.postgres.Statements.buffer;
import static network.superblock.blockstore.postgres.Statements.number;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.superblock.blockstore.ChainArchive;
import network.superblock.blockstore.ChainArchive.Checkpoint;
import network.superblock.blockstore.ChainArchive.Judgement;
import network.superblock.blockstore.ChainArchive.Update;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.Hash32;
import network.superblock.protocol.message.BlockRef;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.runtime.postgres.DeposedException;
import network.superblock.runtime.postgres.LogPosition;
import network.superblock.wire.Sender;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.function.Tuples;

/** The chains in Postgres: what a batch leads to and the place after it are one transaction. */
final class PostgresChains implements ChainArchive {

  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final String TAKE_OVER = "UPDATE store SET epoch = epoch + 1 RETURNING *";
  private static final String GO_ON =
      "UPDATE store SET " + LogPosition.COLUMNS + " WHERE epoch = $7";
  private static final String ACCEPTANCE =
      "SELECT verdict AS message FROM block WHERE chain_id = $1 AND hash = $2";
  private static final String BLOCK = "SELECT message FROM block WHERE chain_id = $1 AND hash = $2";

  private final DatabaseClient database;
  private final TransactionalOperator transactions;
  private final ChainTable chains;
  private final BlockTable blocks;
  private final SettledTable settled;
  private final StoredMessages messages;

  PostgresChains(DatabaseClient database, TransactionalOperator transactions, Sender self) {
    this.database = database;
    this.transactions = transactions;
    this.messages = new StoredMessages(self);
    this.chains = new ChainTable(database, messages);
    this.blocks = new BlockTable(database, messages);
    this.settled = new SettledTable(database);
  }

  @Override
  public Mono<Checkpoint> takeOver() {
    return transactions.transactional(
        database
            .sql(TAKE_OVER)
            .map(row -> Tuples.of(number(row, "epoch"), LogPosition.read(row)))
            .one()
            .flatMap(row ->
                Mono.zip(chains.all(), untold())
                    .map(rest ->
                        new Checkpoint(row.getT1(), row.getT2(), rest.getT1(), rest.getT2()))));
  }

  @Override
  public Mono<Void> save(long epoch, Update update) {
    var verdicts = update.judgements().stream().map(Judgement::verdict).toList();
    var work =
        goOn(epoch, update.position())
            .then(Mono.defer(() -> chains.save(update.changes())))
            .then(Mono.defer(() -> blocks.save(update.judgements(), update.at())))
            .then(Mono.defer(() -> remember(verdicts)))
            .thenMany(Flux.fromIterable(update.settlements()))
            .concatMap(settlement -> settled.save(settlement, update.at()))
            .then();
    return transactions.transactional(work).timeout(PATIENCE);
  }

  private Mono<Void> goOn(long epoch, LogPosition position) {
    return position
        .bind(database.sql(GO_ON))
        .bind(6, epoch)
        .fetch()
        .rowsUpdated()
        .flatMap(rows -> rows == 1 ? Mono.empty() : Mono.error(new DeposedException(epoch)));
  }

  private Mono<Void> remember(List<BlockVerdict> verdicts) {
    return database
        .sql("DELETE FROM untold")
        .then()
        .thenMany(
            Statements.forEach(
                database,
                "INSERT INTO untold (message) VALUES ($1)",
                verdicts,
                (statement, verdict) -> statement.bind(0, messages.write(verdict))))
        .then();
  }

  private Mono<List<BlockVerdict>> untold() {
    return database
        .sql("SELECT message FROM untold ORDER BY id")
        .map(row -> StoredMessages.read(row, "message", BlockVerdict.class))
        .all()
        .collectList();
  }

  @Override
  public Mono<BlockVerdict> acceptanceOf(ChainId chain, Hash32 hash) {
    return one(ACCEPTANCE, chain, hash, BlockVerdict.class);
  }

  @Override
  public Mono<L2Block> find(ChainId chain, BlockRef block) {
    return one(BLOCK, chain, block.hash(), L2Block.class)
        .switchIfEmpty(Mono.defer(() -> chains.candidate(chain, block.hash())));
  }

  private <T extends ProtocolMessage> Mono<T> one(
      String query, ChainId chain, Hash32 hash, Class<T> type) {
    return database
        .sql(query)
        .bind(0, chain.value())
        .bind(1, buffer(hash))
        .map(row -> StoredMessages.read(row, "message", type))
        .one();
  }

  @Override
  public Mono<Long> prune(Instant finalBefore) {
    return transactions.transactional(settled.prune(finalBefore));
  }
}
