package network.superblock.simulator.queue;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.BindingCheck;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.TopicPositions;
import network.superblock.testkit.SharedPostgres;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.XtQueueProperties;
import network.superblock.xtqueue.admission.AdmissionResult;
import network.superblock.xtqueue.admission.BatchAdmission;
import network.superblock.xtqueue.admission.XtOrigin;
import network.superblock.xtqueue.admission.XtValidation;
import network.superblock.xtqueue.domain.mempool.NonceUse;
import network.superblock.xtqueue.domain.mempool.Reputation;
import network.superblock.xtqueue.domain.mempool.ReputationBook;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.CandidateQuery;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WaitingXt;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WindowXt;
import network.superblock.xtqueue.domain.status.OpenSlot;
import network.superblock.xtqueue.domain.status.RecordBatch;
import network.superblock.xtqueue.domain.status.XtEventApplier;
import network.superblock.xtqueue.postgres.OfferRepository;
import network.superblock.xtqueue.postgres.QueueStore;
import network.superblock.xtqueue.xt.RollupContracts;
import org.flywaydb.core.Flyway;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.Import;
import org.springframework.data.r2dbc.repository.config.EnableR2dbcRepositories;
import org.springframework.r2dbc.core.DatabaseClient;
import reactor.core.publisher.Flux;

/** The queue's shipped Postgres store on a new database, without the rest of the service. */
final class PostgresQueueTables implements QueueTables, AutoCloseable {

  private static final Address MAILBOX = Address.fromHex("11".repeat(20));

  @EnableAutoConfiguration
  @EnableConfigurationProperties(XtQueueProperties.class)
  @EnableR2dbcRepositories(basePackageClasses = QueueStore.class)
  @ComponentScan(basePackageClasses = QueueStore.class, lazyInit = true)
  @Import(RollupContracts.class)
  static class StoreOnly {

    @Bean
    RollupMailboxes mailboxes() {
      return _ -> Optional.of(MAILBOX);
    }
  }

  private final ConfigurableApplicationContext context;
  private final QueueStore store;
  private final OfferRepository offers;
  private final DatabaseClient database;
  private final Map<XtId, List<Address>> signersOf = new HashMap<>();
  private TopicPositions.Lease lease;

  PostgresQueueTables() {
    var server = SharedPostgres.databaseOf(PostgresQueueTables.class);
    context =
        ServiceApplication.start(
            StoreOnly.class,
            "queue-store",
            Map.of(
                "superblock.security.profile", "devnet",
                "server.address", "127.0.0.1",
                "server.port", "0",
                "spring.flyway.clean-disabled", "false",
                "superblock.postgres.migrations", "migration/xt-queue-service",
                "superblock.postgres.url", server.url(),
                "superblock.postgres.password", server.password()));
    context.getBean(DependencyMonitor.class).opened().toCompletableFuture().join();
    store = context.getBean(QueueStore.class);
    offers = context.getBean(OfferRepository.class);
    database = context.getBean(DatabaseClient.class);
    lease = store.takeOver();
  }

  /** Replaces the tables with empty ones. */
  void clear() {
    var flyway = context.getBean(Flyway.class);
    flyway.clean();
    flyway.migrate();
    signersOf.clear();
    lease = store.takeOver();
  }

  @Override
  public void grant(Map<ReputationBook.Key, Reputation> earned) {
    earned.forEach((key, reputation) ->
        database
            .sql("INSERT INTO reputation VALUES (:signer, :chains, :gas, now())")
            .bind("signer", key.signer().toArray())
            .bind("chains", key.chains().stream().map(ChainId::value).toArray(Long[]::new))
            .bind("gas", reputation.gas())
            .then()
            .block());
  }

  /** Sends each xT from an account of its own, as the relayer does, so no xT waits for a nonce. */
  @Override
  public void admit(
      XtRequest xt,
      List<Address> signers,
      CallerName caller,
      BigInteger tip,
      Instant now,
      Instant expiresAt) {
    signersOf.put(xt.id(), signers);
    var sender = Address.fromHex("%040x".formatted(signersOf.size()));
    var fee = new Wei(tip);
    var call = Transaction.call(0, 0, fee, fee, MAILBOX, Bytes.EMPTY);
    var legs = new ArrayList<BindingCheck.BoundLeg>();
    var nonces = new ArrayList<NonceUse>();
    for (var chain : xt.chains()) {
      var signed =
          new SignedTransaction(xt.transactionsOn(chain).getFirst(), xt.id().hash(), sender, call);
      legs.add(new BindingCheck.BoundLeg(chain, MAILBOX, List.of(signed)));
      nonces.add(new NonceUse(new Account(chain, sender), 0, fee, fee, Wei.ZERO));
    }
    var binding = new XtBinding(xt.id().hash(), expiresAt);
    var passed = new XtValidation.Passed(xt, xt.id(), binding, legs, nonces, now, Optional.empty());
    var origin = new XtOrigin(caller, Optional.of(signers));
    assertThat(
            store.admit(List.of(new BatchAdmission.Request(passed, origin, AccountStates.UNKNOWN))))
        .containsExactly(new AdmissionResult.Queued(xt.id()));
  }

  @Override
  public void cancel(XtId id, Instant now) {
    store.cancel(id, now).block();
  }

  @Override
  public void expire(Instant now) {
    store.expire(now);
  }

  @Override
  public void abort(XtId xt, AbortReason reason, Instant now) {
    store.abort(xt, reason, now);
  }

  @Override
  public List<XtEventApplier.XtChange> update(ProtocolMessage message, Instant now) {
    var batch = new RecordBatch();
    batch.add(message, now);
    var changes = store.update(lease, batch, lease.position(), now).changes();
    // The leader rechecks the xTs that a record has held back.
    store
        .heldBack(now, QueueStore.BATCH_SIZE)
        .filter(xts -> !xts.isEmpty())
        .flatMap(xts -> store.check(xts, AccountStates.UNKNOWN, now))
        .block();
    return changes;
  }

  @Override
  public OpenSlot openSlot() {
    return store.openSlot();
  }

  @Override
  public Map<XtId, String> statusNames() {
    var names = new LinkedHashMap<XtId, String>();
    list(database
            .sql("SELECT encode(id, 'hex'), status FROM xt ORDER BY seq")
            .map(row ->
                Map.entry(
                    requireNonNull(row.get(0, String.class)),
                    requireNonNull(row.get(1, String.class))))
            .all())
        .forEach(row -> names.put(new XtId(Hash32.fromHex(row.getKey())), row.getValue()));
    return names;
  }

  @Override
  public List<WindowXt> offered(Slot slot) {
    return list(offers.offered(slot).map(this::signedByItsOwners));
  }

  @Override
  public List<XtId> toCancel(Slot slot) {
    return list(offers.toCancel(slot).map(WaitingXt::id));
  }

  @Override
  public List<WaitingXt> candidates(List<CandidateQuery> queries, Instant now) {
    return list(offers.candidates(new JsonRows(queries), now));
  }

  @Override
  public List<WindowXt> mark(List<XtId> xts, Slot slot) {
    return list(
        offers
            .mark(new JsonRows(xts), slot, lease.epoch())
            .map(marked -> signedByItsOwners(marked.xt())));
  }

  private WindowXt signedByItsOwners(WindowXt xt) {
    var signers = requireNonNull(signersOf.get(xt.request().id()));
    return new WindowXt(
        xt.request(),
        xt.rank(),
        xt.expiresAt(),
        signers,
        xt.owners(),
        xt.caller(),
        xt.covered(),
        xt.reputation(),
        xt.queued());
  }

  private static <T> List<T> list(Flux<T> rows) {
    return rows.toStream().toList();
  }

  @Override
  public void close() {
    context.close();
  }
}
