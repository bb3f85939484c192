package network.superblock.relayer.postgres;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.relayer.domain.relay.Relay;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** The columns of the table {@code relay} that hold a {@link Relay}. */
@Table("relay")
public record RelayRow(
    @Id Hash32 id,
    Relay.Kind kind,
    ChainId chain,
    Address account,
    BigDecimal nonce,
    int version,
    String caller,
    Status status,
    boolean open,
    int aborts,
    String cost,
    Instant receivedAt,
    Instant giveUpAt,
    @Nullable Instant retryAt,
    @Nullable Address sender,
    @Nullable XtId xt,
    @Nullable String reason,
    @Nullable Bytes revertData) {

  private static final TypeReference<Map<Long, BigInteger>> COST = new TypeReference<>() {};

  /** The name of a relay's state. */
  public enum Status {
    WAITING,
    RELAYING,
    WITHDRAWING,
    COMMITTED,
    ENDED
  }

  public static RelayRow of(Relay relay) {
    var request = relay.request();
    var cost = new TreeMap<Long, BigInteger>();
    relay.cost().forEach((chain, wei) -> cost.put(chain.value(), wei.amount()));
    return new RelayRow(
        request.id(),
        request.kind(),
        request.chain(),
        request.account(),
        new BigDecimal(request.nonce()),
        relay.version(),
        // The caller's name is personal data. Only the sponsor's budget needs it after the end.
        relay.isOpen() || (relay.isSponsored() && !cost.isEmpty()) ? relay.caller() : "",
        switch (relay.state()) {
          case Relay.Waiting _ -> Status.WAITING;
          case Relay.Relaying _ -> Status.RELAYING;
          case Relay.Withdrawing _ -> Status.WITHDRAWING;
          case Relay.Committed _ -> Status.COMMITTED;
          case Relay.Ended _ -> Status.ENDED;
        },
        relay.isOpen(),
        relay.aborts(),
        JsonMapper.shared().writeValueAsString(cost),
        relay.receivedAt(),
        relay.giveUpAt(),
        relay.state() instanceof Relay.Waiting(var retryAt) ? retryAt : null,
        relay.xt().map(Relay.Xt::sender).orElse(null),
        relay.xt().map(Relay.Xt::id).orElse(null),
        SetbackColumns.text(relay.setback().detail()),
        SetbackColumns.revertData(relay.setback()));
  }

  public Relay toRelay() {
    var byChain = new HashMap<ChainId, Wei>();
    JsonMapper.shared()
        .readValue(cost, COST)
        .forEach((id, wei) -> byChain.put(new ChainId(id), new Wei(wei)));
    var state =
        switch (status) {
          case WAITING -> new Relay.Waiting(requireNonNull(retryAt));
          case RELAYING -> new Relay.Relaying(signed());
          case WITHDRAWING -> new Relay.Withdrawing(signed());
          case COMMITTED -> new Relay.Committed(signed());
          case ENDED -> new Relay.Ended();
        };
    var request = new Relay.Request(id, kind, chain, account, nonce.toBigInteger());
    return new Relay(
        request,
        caller,
        receivedAt,
        giveUpAt,
        aborts,
        byChain,
        state,
        SetbackColumns.toSetback(reason, revertData),
        version);
  }

  private Relay.Xt signed() {
    return new Relay.Xt(requireNonNull(xt), requireNonNull(sender));
  }
}
