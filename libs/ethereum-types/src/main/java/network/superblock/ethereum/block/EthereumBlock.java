package network.superblock.ethereum.block;

import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpDecoder;
import network.superblock.ethereum.rlp.RlpItem;
import network.superblock.ethereum.rlp.RlpLimits;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.ethereum.trie.OrderedRoot;

/**
 * A rollup's block, which has neither ommers nor withdrawals.
 *
 * @param transactions as they were signed (EIP-2718)
 */
public record EthereumBlock(BlockHeader header, List<Bytes> transactions) {

  private static final RlpList NONE = RlpList.of();

  public EthereumBlock {
    transactions = List.copyOf(transactions);
  }

  /** Decodes a block from its RLP. */
  public static EthereumBlock decode(Bytes rlp) throws MalformedRlpException {
    var parts = RlpDecoder.decode(rlp, RlpLimits.BLOCK).asList().sized(4, 4);
    var transactions = new ArrayList<Bytes>();
    for (var transaction : parts.list(1).items()) {
      transactions.add(raw(transaction));
    }
    if (!parts.list(2).isEmpty() || !parts.list(3).isEmpty()) {
      throw new MalformedRlpException("the block has ommers or withdrawals");
    }
    return new EthereumBlock(BlockHeader.decode(parts.list(0)), transactions);
  }

  /**
   * Returns the block's RLP.
   *
   * @throws IllegalArgumentException if a transaction is malformed
   */
  public Bytes encoded() {
    return RlpList.of(header.rlp(), transactionList(), NONE, NONE).encoded();
  }

  /**
   * Encodes a legacy transaction as a list and a typed one as a string, as a block's RLP does.
   *
   * @throws IllegalArgumentException if a transaction is malformed
   */
  public RlpList transactionList() {
    return RlpList.of(transactions.stream().map(EthereumBlock::item).toList());
  }

  /** Returns whether this is a block of an OP Stack rollup, which always begins with a deposit. */
  public boolean isOpStack() {
    return !transactions.isEmpty() && Deposit.is(transactions.getFirst());
  }

  /** Computes the transactions root, which must match the header's. */
  public Hash32 transactionsRoot() {
    return OrderedRoot.of(transactions);
  }

  private static Bytes raw(RlpItem transaction) throws MalformedRlpException {
    return switch (transaction) {
      case RlpList legacy -> legacy.encoded();
      case RlpString typed -> {
        if (!isTyped(typed.value())) {
          throw new MalformedRlpException("a transaction has no type");
        }
        yield typed.value();
      }
    };
  }

  private static RlpItem item(Bytes transaction) {
    if (isTyped(transaction)) {
      return RlpString.of(transaction);
    }
    try {
      return RlpDecoder.decode(transaction, RlpLimits.BLOCK).asList();
    } catch (MalformedRlpException malformed) {
      throw new IllegalArgumentException("no transaction: " + transaction, malformed);
    }
  }

  private static boolean isTyped(Bytes transaction) {
    return !transaction.isEmpty() && transaction.get(0) >= 0;
  }
}
