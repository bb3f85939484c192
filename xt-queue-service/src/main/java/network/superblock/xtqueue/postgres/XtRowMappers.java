package network.superblock.xtqueue.postgres;

import static java.util.Objects.requireNonNull;

import io.r2dbc.spi.Row;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.api.ProtocolJson;
import network.superblock.api.xt.XtReport;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.CallerName;
import network.superblock.protocol.queue.StatusName;
import network.superblock.service.postgres.ProtocolConverters;
import network.superblock.xtqueue.domain.mempool.Clearance;
import network.superblock.xtqueue.domain.mempool.NonceBook;
import network.superblock.xtqueue.domain.mempool.NonceUse;
import network.superblock.xtqueue.domain.mempool.Reputation;
import network.superblock.xtqueue.domain.mempool.ReputationBook;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WaitingXt;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WindowXt;
import network.superblock.xtqueue.xt.XtStatusColumns;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.convert.ConverterBuilder;
import org.springframework.data.r2dbc.convert.R2dbcCustomConversions;
import tools.jackson.databind.json.JsonMapper;

/**
 * Maps the queue's most frequently read database rows to objects by hand, because Spring Data's
 * reflective mapping took more than half of the CPU time spent on storage.
 */
@Configuration(proxyBeanMethods = false)
class XtRowMappers {

  private static final JsonMapper JSON = JsonMapper.builder().addModule(new ProtocolJson()).build();

  @Bean
  R2dbcCustomConversions queueConversions() {
    return ProtocolConverters.conversions(
        ConverterBuilder.reading(Row.class, XtRow.class, XtRowMappers::xt),
        ConverterBuilder.reading(Row.class, NonceBook.HeldNonce.class, XtRowMappers::heldNonce),
        ConverterBuilder.reading(Row.class, NonceBook.Reserved.class, XtRowMappers::reserved),
        ConverterBuilder.reading(
            Row.class, NonceRepository.HeldBackRow.class, XtRowMappers::heldBack),
        ConverterBuilder.reading(
            Row.class, ReputationRepository.SignerRow.class, XtRowMappers::signer),
        ConverterBuilder.reading(Row.class, ReputationBook.SignedXt.class, XtRowMappers::signed),
        ConverterBuilder.reading(Row.class, ReportRepository.ReportRow.class, XtRowMappers::report),
        ConverterBuilder.reading(Row.class, SearchRepository.Step.class, XtRowMappers::step),
        ConverterBuilder.reading(Row.class, ReportRepository.EventRow.class, XtRowMappers::event),
        ConverterBuilder.reading(Row.class, QueueRepository.QueueRow.class, XtRowMappers::queue),
        ConverterBuilder.reading(Row.class, OfferRepository.Marked.class, XtRowMappers::justMarked),
        ConverterBuilder.reading(Row.class, WaitingXt.class, XtRowMappers::candidate),
        ConverterBuilder.reading(Row.class, WindowXt.class, XtRowMappers::marked));
  }

  private static XtStatusColumns status(Row row) {
    var transaction = row.get("l1_transaction", byte[].class);
    return new XtStatusColumns(
        StatusName.valueOf(get(row, "status", String.class)),
        row.get("attempts", Integer.class),
        number(row, "slot", Slot::new),
        number(row, "sequence", SequenceNumber::new),
        number(row, "superblock", SuperblockNumber::new),
        transaction == null ? null : Hash32.of(transaction));
  }

  private static ReportRepository.ReportRow report(Row row) {
    var successor = row.get("replaced_by", byte[].class);
    var isFull = row.getMetadata().contains("request");
    return new ReportRepository.ReportRow(
        get(row, "seq", Long.class),
        id(row),
        hash(row, "binding"),
        status(row),
        chains(row),
        addresses(row, "signers"),
        addresses(row, "users"),
        get(row, "queued_at", Instant.class),
        get(row, "expires_at", Instant.class),
        row.get("covered", Boolean.class),
        successor == null ? null : new XtId(Hash32.of(successor)),
        row.get("reason", String.class),
        json(row, "blocks", XtReport.XtBlock[].class),
        isFull ? json(row, "bundles", XtReport.SharedInstance[].class) : null,
        isFull ? Bytes.of(get(row, "request", byte[].class)) : null);
  }

  private static SearchRepository.Step step(Row row) {
    return new SearchRepository.Step(
        report(row), get(row, "is_match", Boolean.class), row.get("stopped_at", Long.class));
  }

  private static ReportRepository.EventRow event(Row row) {
    return new ReportRepository.EventRow(
        get(row, "id", Long.class),
        new XtId(hash(row, "xt_id")),
        get(row, "at", Instant.class),
        get(row, "name", String.class),
        status(row),
        row.get("reason", String.class),
        row.get("results", String.class));
  }

  private static QueueRepository.QueueRow queue(Row row) {
    return new QueueRepository.QueueRow(
        get(row, "waiting", Integer.class),
        get(row, "paused", Boolean.class),
        get(row, "has_suspended", Boolean.class),
        get(row, "has_held_back", Boolean.class));
  }

  private static OfferRepository.Marked justMarked(Row row) {
    return new OfferRepository.Marked(
        marked(row),
        hash(row, "binding"),
        get(row, "has_more", Boolean.class),
        get(row, "has_cancelled", Boolean.class));
  }

  private static XtRow xt(Row row) {
    return new XtRow(
        get(row, "seq", Long.class),
        id(row),
        chains(row),
        get(row, "expires_at", Instant.class),
        get(row, "cancelled", Boolean.class),
        row.get("replaced_by", byte[].class) != null,
        status(row),
        row.get("reason", String.class),
        number(row, "offered_slot", Slot::new));
  }

  private static WaitingXt candidate(Row row) {
    return new WaitingXt(
        id(row), get(row, "rank", Long.class), chains(row), isCovered(row), caller(row));
  }

  private static NonceBook.HeldNonce heldNonce(Row row) {
    var stage =
        switch (StatusName.valueOf(get(row, "status", String.class))) {
          case QUEUED ->
              row.get("offered_slot") == null ? NonceBook.Stage.WAITING : NonceBook.Stage.OFFERED;
          case CANCELLING -> NonceBook.Stage.LEAVING;
          case STARTED -> NonceBook.Stage.STARTED;
          // The remaining statuses are committed or failed, and a failed xT holds no nonce.
          default -> NonceBook.Stage.COMMITTED;
        };
    return new NonceBook.HeldNonce(
        account(row),
        get(row, "nonce", Long.class),
        id(row),
        wei(row, "tip"),
        wei(row, "gas_cost"),
        stage,
        row.get("covered") == null
            ? new Clearance.HeldBack(
                get(row, "check_at", Instant.class), get(row, "behind_gap", Boolean.class))
            : new Clearance.Ready(isCovered(row)),
        get(row, "rank", Long.class));
  }

  private static NonceBook.Reserved reserved(Row row) {
    return new NonceBook.Reserved(
        account(row), get(row, "nonces", Integer.class), wei(row, "gas_cost").amount());
  }

  private static NonceRepository.HeldBackRow heldBack(Row row) {
    var use =
        new NonceUse(
            account(row),
            get(row, "nonce", Long.class),
            wei(row, "tip"),
            wei(row, "fee_cap"),
            wei(row, "gas_cost"));
    return new NonceRepository.HeldBackRow(
        id(row), get(row, "rank", Long.class), get(row, "queued_at", Instant.class), use);
  }

  private static ReputationRepository.SignerRow signer(Row row) {
    return new ReputationRepository.SignerRow(
        new ReputationBook.Key(Address.of(get(row, "signer", byte[].class)), chains(row)),
        new Reputation(get(row, "gas", Long.class)),
        get(row, "waiting", Integer.class));
  }

  private static ReputationBook.SignedXt signed(Row row) {
    return new ReputationBook.SignedXt(
        id(row),
        addresses(row, "owners"),
        chains(row),
        get(row, "gas_limits", Long.class),
        get(row, "gas_used", Long.class),
        get(row, "stake", Long.class));
  }

  private static Account account(Row row) {
    return new Account(
        new ChainId(get(row, "chain", Long.class)), Address.of(get(row, "signer", byte[].class)));
  }

  private static Wei wei(Row row, String column) {
    return new Wei(get(row, column, BigDecimal.class).toBigIntegerExact());
  }

  /**
   * Returns whether the xT's users have enough reputation to give it priority. Returns false while
   * the xT awaits a new check of its nonces.
   */
  private static boolean isCovered(Row row) {
    return Boolean.TRUE.equals(row.get("covered", Boolean.class));
  }

  private static CallerName caller(Row row) {
    return CallerName.parse(get(row, "caller", String.class));
  }

  private static List<Address> addresses(Row row, String column) {
    return Stream.of(get(row, column, ByteBuffer[].class)).map(XtRowMappers::address).toList();
  }

  private static WindowXt marked(Row row) {
    return new WindowXt(
        XtRow.request(Bytes.of(get(row, "request", byte[].class))),
        get(row, "rank", Long.class),
        get(row, "expires_at", Instant.class),
        addresses(row, "signers"),
        addresses(row, "owners"),
        caller(row),
        isCovered(row),
        get(row, "reputation", Long.class),
        get(row, "queued", Boolean.class));
  }

  private static Address address(ByteBuffer stored) {
    var bytes = new byte[stored.remaining()];
    stored.get(bytes);
    return Address.of(bytes);
  }

  private static XtId id(Row row) {
    return new XtId(hash(row, "id"));
  }

  private static Hash32 hash(Row row, String column) {
    return Hash32.of(get(row, column, byte[].class));
  }

  private static <T> List<T> json(Row row, String column, Class<T[]> type) {
    return List.of(JSON.readValue(get(row, column, String.class), type));
  }

  private static SortedSet<ChainId> chains(Row row) {
    return new TreeSet<>(Stream.of(get(row, "chains", Long[].class)).map(ChainId::new).toList());
  }

  private static <T> @Nullable T number(Row row, String column, Function<Long, T> make) {
    var value = row.get(column, Long.class);
    return value == null ? null : make.apply(value);
  }

  private static <T> T get(Row row, String column, Class<T> type) {
    return requireNonNull(row.get(column, type), column);
  }
}
