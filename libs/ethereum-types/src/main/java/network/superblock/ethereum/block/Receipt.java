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

/**
 * A transaction's receipt. A failed transaction has no logs.
 *
 * @param type the transaction's (EIP-2718), 0 for a legacy one
 * @param cumulativeGasUsed by this transaction and all before it in the block
 * @param logsBloom 256 bytes
 * @param depositFields what the OP Stack appends for a deposit: its nonce and the receipt's
 *     version; empty for all other transactions
 */
public record Receipt(
    int type,
    boolean succeeded,
    long cumulativeGasUsed,
    Bytes logsBloom,
    List<ContractLog> logs,
    List<Long> depositFields) {

  private static final int FIELDS = 4;
  private static final RlpString SUCCESS = RlpString.of(1);

  public Receipt {
    logs = List.copyOf(logs);
    depositFields = List.copyOf(depositFields);
  }

  /** Decodes a receipt as the receipts trie holds it (EIP-2718). */
  public static Receipt decode(Bytes encoded) throws MalformedRlpException {
    var typed = !encoded.isEmpty() && encoded.get(0) >= 0;
    var type = typed ? encoded.get(0) : 0;
    var rlp = typed ? encoded.slice(1, encoded.size()) : encoded;
    var most = type == Deposit.TYPE ? FIELDS + 2 : FIELDS;
    var fields = RlpDecoder.decode(rlp, RlpLimits.BLOCK).asList().sized(FIELDS, most);
    var status = fields.string(0);
    if (!status.isEmpty() && !status.equals(SUCCESS)) {
      throw new MalformedRlpException("a receipt has the status " + status);
    }
    var logs = new ArrayList<ContractLog>();
    for (var log : fields.list(3).items()) {
      logs.add(log(log.asList().sized(3, 3)));
    }
    if (status.isEmpty() && !logs.isEmpty()) {
      throw new MalformedRlpException("a failed transaction has logs");
    }
    var deposit = new ArrayList<Long>();
    for (var i = FIELDS; i < fields.size(); i++) {
      deposit.add(fields.string(i).toLong());
    }
    return new Receipt(
        type,
        !status.isEmpty(),
        fields.string(1).toLong(),
        fields.string(2).value(),
        logs,
        deposit);
  }

  /** Returns the receipt's encoding in the receipts trie (EIP-2718). */
  public Bytes encoded() {
    var fields = new ArrayList<RlpItem>();
    fields.add(succeeded ? SUCCESS : RlpString.EMPTY);
    fields.add(RlpString.of(cumulativeGasUsed));
    fields.add(RlpString.of(logsBloom));
    fields.add(RlpList.of(logs.stream().map(Receipt::rlp).toList()));
    for (var field : depositFields) {
      fields.add(RlpString.of(field));
    }
    var rlp = RlpList.of(fields).encoded();
    return type == 0 ? rlp : Bytes.of((byte) type).concat(rlp);
  }

  private static ContractLog log(RlpList fields) throws MalformedRlpException {
    var topics = new ArrayList<Hash32>();
    for (var topic : fields.list(1).sized(0, 4).items()) {
      topics.add(topic.asString().toHash());
    }
    return new ContractLog(fields.string(0).toAddress(), topics, fields.string(2).value());
  }

  private static RlpList rlp(ContractLog log) {
    return RlpList.of(
        RlpString.of(log.contract()),
        RlpList.of(log.topics().stream().map(RlpString::of).toList()),
        RlpString.of(log.data()));
  }
}
