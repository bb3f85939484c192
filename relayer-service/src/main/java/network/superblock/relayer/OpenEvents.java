package network.superblock.relayer;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.api.order.SignedOrder;
import network.superblock.contracts.AbiMismatchException;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.OrdersContract.Open;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.relayer.RelayResult.Refused;
import network.superblock.relayer.domain.EscrowLifecycle;
import network.superblock.relayer.domain.EscrowedOrder.Terms;
import network.superblock.relayer.jsonrpc.OrderReads.OpenLog;
import network.superblock.relayer.postgres.OnchainOrderRow;

/** Decides what the relayer keeps of an {@code Open} event, and restores the order from that. */
record OpenEvents(RelayerProperties settings) {

  // The positions of words in the event's data. They are read directly, because an order that
  // cannot be decoded, as with a receiveChainId of zero, must still be refunded.
  private static final int TOKEN = 1;
  private static final int FILL_DEADLINE = 4;
  private static final int REFUND_FEE = 5;
  private static final int RELAYER = 13;

  /** Returns an order's row. Returns empty for another relayer's order in an unaccepted token. */
  Optional<OnchainOrderRow> rowOf(ChainId chain, OpenLog found, Instant now) {
    var log = found.log();
    var terms =
        new Terms(
            log.topics().get(1),
            chain,
            log.contract(),
            addressIn(log.topics().get(2).bytes()),
            Instant.ofEpochSecond(numberAt(FILL_DEADLINE, log).longValueExact()),
            addressIn(wordAt(TOKEN, log)),
            numberAt(REFUND_FEE, log),
            addressIn(wordAt(RELAYER, log)).equals(settings.feeRecipient()));
    if (!terms.isOwn() && settings.rateOf(chain, terms.token()).isEmpty()) {
      return Optional.empty();
    }
    var objection = objectionTo(terms, log.data(), now);
    var order =
        objection.isEmpty() ? EscrowLifecycle.toFill(terms, now) : EscrowLifecycle.toRefund(terms);
    return Optional.of(
        OnchainOrderRow.of(
            order, found.transaction(), found.height(), log.data(), objection.orElse(null)));
  }

  /** Decodes the data of an order's {@code Open} event. */
  AuthorizedOrder.Opened orderOf(Terms terms, Bytes data) {
    var topics = List.of(Open.TOPIC, terms.id(), AbiWord.of(terms.user()));
    var open = Open.of(new ContractLog(terms.contract(), topics, data));
    var version = AppContracts.withOrders(settings.mailbox(), terms.contract()).orElseThrow();
    return new AuthorizedOrder.Opened(terms.chain(), terms.user(), open.order(), version);
  }

  /** Returns why the relayer will never fill an order. */
  private Optional<String> objectionTo(Terms terms, Bytes data, Instant now) {
    if (!terms.isOwn()) {
      return Optional.of("The order names another relayer than " + settings.feeRecipient());
    }
    if (!EscrowLifecycle.hasTimeToFill(terms, now)) {
      return Optional.of(
          "The relayer found the order less than %d seconds before its deadline"
              .formatted(EscrowLifecycle.FILL_MARGIN.toSeconds()));
    }
    try {
      var opened = orderOf(terms, data);
      return opened.order().data().size() > SignedOrder.MAX_BYTES
          ? Optional.of("The order's data may have " + SignedOrder.MAX_BYTES + " bytes")
          : new OrderTerms(settings).refusalOf(opened, now).map(Refused::detail);
    } catch (AbiMismatchException _) {
      return Optional.of("The order's receiveChainId is no chain ID");
    }
  }

  private static Bytes wordAt(int index, ContractLog log) {
    return log.data().slice(index * AbiWord.SIZE, (index + 1) * AbiWord.SIZE);
  }

  private static BigInteger numberAt(int index, ContractLog log) {
    return new BigInteger(1, wordAt(index, log).toArray());
  }

  private static Address addressIn(Bytes word) {
    return new Address(word.slice(12, AbiWord.SIZE));
  }
}
