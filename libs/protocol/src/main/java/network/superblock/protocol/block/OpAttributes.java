package network.superblock.protocol.block;

import java.util.List;
import network.superblock.ethereum.Bytes;

/**
 * The payload attributes of op-node's {@code engine_forkchoiceUpdated} call.
 *
 * @param json the attributes as UTF-8 JSON, including unknown fields. The sequencer changes only
 *     {@code transactions} and {@code noTxPool}
 * @param deposits the transactions that must begin the block. If op-node derives the block from L1,
 *     they include its ordinary transactions
 * @param noTxPool whether op-node forbids all further transactions. Also true if the block's hard
 *     fork is unknown
 */
public record OpAttributes(Bytes json, List<Bytes> deposits, boolean noTxPool) {
  public OpAttributes {
    deposits = List.copyOf(deposits);
  }
}
