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
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.slot.Lane;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.Clearance;
import network.superblock.protocol.queue.NonceBook;
import network.superblock.protocol.queue.NonceUse;
import network.superblock.protocol.queue.OfferPlanner.MarkedOffer;
import network.superblock.protocol.queue.OfferWindow.WaitingXt;
import network.superblock.protocol.queue.Reputation;
import network.superblock.protocol.queue.ReputationBook;
import network.superblock.protocol.queue.StatusName;
import network.superblock.service.postgres.ProtocolConverters;
import network.superblock.xtqueue.xt.XtStatusColumns;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.convert.ConverterBuilder;
import org.springframework.data.r2dbc.convert.R2dbcCustomConversions;

/**
 * Reads the rows that the leader loads for every step of every xT. With Spring Data's reflective
 * mapping, reading them took more than half of the store's processor time in Java.
 */
@Configuration(proxyBeanMethods = false)
class XtRowMappers {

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
        ConverterBuilder.reading(
            Row.class, ReputationRepository.SignedRow.class, XtRowMappers::signed),
        ConverterBuilder.reading(Row.class, WaitingXt.class, XtRowMappers::candidate),
        ConverterBuilder.reading(Row.class, MarkedOffer.class, XtRowMappers::offer));
  }

  private static XtRow xt(Row row) {
    var transaction = row.get("l1_transaction", byte[].class);
    var columns =
        new XtStatusColumns(
            StatusName.valueOf(get(row, "status", String.class)),
            row.get("attempts", Integer.class),
            number(row, "slot", Slot::new),
            number(row, "sequence", SequenceNumber::new),
            number(row, "superblock", SuperblockNumber::new),
            transaction == null ? null : Hash32.of(transaction));
    return new XtRow(
        get(row, "seq", Long.class),
        id(row),
        chains(row),
        get(row, "expires_at", Instant.class),
        get(row, "withdrawn", Boolean.class),
        row.get("replaced_by", byte[].class) != null,
        columns,
        row.get("reason", String.class),
        number(row, "offered_slot", Slot::new));
  }

  private static WaitingXt candidate(Row row) {
    return new WaitingXt(
        id(row),
        get(row, "rank", Long.class),
        chains(row),
        get(row, "queued_at", Instant.class),
        lane(row),
        get(row, "was_offered", Boolean.class));
  }

  private static NonceBook.HeldNonce heldNonce(Row row) {
    var stage =
        switch (StatusName.valueOf(get(row, "status", String.class))) {
          case QUEUED ->
              row.get("offered_slot") == null ? NonceBook.Stage.WAITING : NonceBook.Stage.OFFERED;
          case WITHDRAWING -> NonceBook.Stage.LEAVING;
          case STARTED -> NonceBook.Stage.STARTED;
          // An xT that has failed holds no nonce.
          default -> NonceBook.Stage.COMMITTED;
        };
    return new NonceBook.HeldNonce(
        account(row),
        get(row, "nonce", Long.class),
        id(row),
        wei(row, "tip"),
        wei(row, "gas_cost"),
        stage,
        row.get("lane") == null
            ? new Clearance.HeldBack(get(row, "check_at", Instant.class))
            : new Clearance.Ready(lane(row)),
        get(row, "rank", Long.class),
        get(row, "resent", Boolean.class));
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
    var updatedAt = row.get("updated_at", Instant.class);
    return new ReputationRepository.SignerRow(
        new ReputationBook.Key(Address.of(get(row, "signer", byte[].class)), chains(row)),
        updatedAt == null
            ? Reputation.NONE
            : new Reputation(
                get(row, "credit", Double.class), get(row, "failures", Double.class), updatedAt),
        get(row, "waiting", Integer.class));
  }

  private static ReputationRepository.SignedRow signed(Row row) {
    var binding = Hash32.of(get(row, "binding", byte[].class));
    return new ReputationRepository.SignedRow(
        id(row), new ReputationBook.SignedXt(binding, signers(row), chains(row)));
  }

  private static Account account(Row row) {
    return new Account(
        new ChainId(get(row, "chain", Long.class)), Address.of(get(row, "signer", byte[].class)));
  }

  private static Wei wei(Row row, String column) {
    return new Wei(get(row, column, BigDecimal.class).toBigIntegerExact());
  }

  /** An xT may lose its lane while its offer is open. */
  private static Lane lane(Row row) {
    var name = row.get("lane", String.class);
    return name == null ? Lane.NEWCOMER : Lane.valueOf(name);
  }

  private static List<Address> signers(Row row) {
    return Stream.of(get(row, "signers", ByteBuffer[].class)).map(XtRowMappers::address).toList();
  }

  private static MarkedOffer offer(Row row) {
    var offer =
        new XtOffer(
            new Slot(get(row, "offered_slot", Long.class)),
            get(row, "starts", Integer.class),
            XtRow.request(Bytes.of(get(row, "request", byte[].class))),
            id(row),
            get(row, "rank", Long.class),
            get(row, "queued_at", Instant.class),
            get(row, "expires_at", Instant.class),
            signers(row),
            lane(row));
    return new MarkedOffer(offer, get(row, "queued", Boolean.class));
  }

  private static Address address(ByteBuffer stored) {
    var bytes = new byte[stored.remaining()];
    stored.get(bytes);
    return Address.of(bytes);
  }

  private static XtId id(Row row) {
    return new XtId(Hash32.of(get(row, "id", byte[].class)));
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
