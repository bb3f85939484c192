package network.superblock.protocol.block;

import java.util.List;
import network.superblock.ethereum.Bytes;

/**
 * The payload attributes that op-node has sent with a fork choice.
 *
 * @param json the whole object as UTF-8, also with fields that we do not know. A build changes only
 *     its {@code transactions} and {@code noTxPool}
 * @param deposits its {@code transactions}, which begin the block. If op-node derives the block
 *     from L1, they also hold the block's ordinary transactions
 * @param noTxPool whether op-node forbids all further transactions. Also true if the block's hard
 *     fork is unknown
 */
public record OpAttributes(Bytes json, List<Bytes> deposits, boolean noTxPool) {
  public OpAttributes {
    deposits = List.copyOf(deposits);
  }
}
