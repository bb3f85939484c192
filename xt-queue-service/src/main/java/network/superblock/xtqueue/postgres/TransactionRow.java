package network.superblock.xtqueue.postgres;

import java.math.BigInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.protocol.binding.BindingCheck;
import org.jspecify.annotations.Nullable;

/** One transaction of an xT's leg, as stored in the table {@code xt_transaction}. */
record TransactionRow(
    ChainId chain,
    int index,
    Hash32 hash,
    Address sender,
    @Nullable Address recipient,
    @Nullable Bytes selector,
    BigInteger value) {

  private static final int SELECTOR_SIZE = 4;

  static Stream<TransactionRow> of(BindingCheck.BoundLeg leg) {
    return IntStream.range(0, leg.transactions().size())
        .mapToObj(index -> of(leg.chain(), index, leg.transactions().get(index)));
  }

  private static TransactionRow of(ChainId chain, int index, SignedTransaction signed) {
    var body = signed.body();
    var hasSelector = body.recipient().isPresent() && body.data().size() >= SELECTOR_SIZE;
    return new TransactionRow(
        chain,
        index,
        signed.hash(),
        signed.sender(),
        body.recipient().orElse(null),
        hasSelector ? body.data().slice(0, SELECTOR_SIZE) : null,
        body.value().amount());
  }
}
