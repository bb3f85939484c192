package network.superblock.clients.execution.rpc;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.block.Receipt;
import network.superblock.service.lifecycle.UnavailableException;
import tools.jackson.databind.JsonNode;

/** Parses the responses of {@code eth_getBlockByNumber} and {@code eth_getBlockReceipts}. */
final class BlockJson {

  private BlockJson() {}

  static BlockHeader header(JsonNode block) {
    var header =
        new BlockHeader(
            Hex.hash(Hex.required(block, "parentHash")),
            Hex.address(Hex.required(block, "miner")),
            Hex.hash(Hex.required(block, "stateRoot")),
            Hex.hash(Hex.required(block, "transactionsRoot")),
            Hex.hash(Hex.required(block, "receiptsRoot")),
            Hex.bytes(Hex.required(block, "logsBloom")),
            Hex.integer(Hex.required(block, "difficulty")),
            new BlockNumber(Hex.quantity(Hex.required(block, "number"))),
            Hex.quantity(Hex.required(block, "gasLimit")),
            Hex.quantity(Hex.required(block, "gasUsed")),
            Instant.ofEpochSecond(Hex.quantity(Hex.required(block, "timestamp"))),
            Hex.bytes(Hex.required(block, "extraData")),
            Hex.hash(Hex.required(block, "mixHash")),
            Hex.bytes(Hex.required(block, "nonce")),
            Hex.integer(Hex.required(block, "baseFeePerGas")),
            Hex.hash(Hex.required(block, "withdrawalsRoot")),
            Hex.quantity(Hex.required(block, "blobGasUsed")),
            Hex.quantity(Hex.required(block, "excessBlobGas")),
            Hex.hash(Hex.required(block, "parentBeaconBlockRoot")),
            Hex.hash(Hex.required(block, "requestsHash")));
    if (!header.hash().equals(Hex.hash(Hex.required(block, "hash")))) {
      throw new UnavailableException(
          "the header that the execution client gave of block %s does not hash to its hash"
              .formatted(header.number()));
    }
    return header;
  }

  static List<Receipt> receipts(JsonNode responses) {
    if (!responses.isArray()) {
      throw new UnavailableException("the execution client does not have the block's receipts");
    }
    var receipts = new ArrayList<Receipt>();
    for (var receipt : responses) {
      var logs = new ArrayList<ContractLog>();
      for (var log : Hex.required(receipt, "logs")) {
        logs.add(log(log));
      }
      receipts.add(
          new Receipt(
              (int) Hex.quantity(Hex.required(receipt, "type")),
              Hex.quantity(Hex.required(receipt, "status")) == 1,
              Hex.quantity(Hex.required(receipt, "cumulativeGasUsed")),
              Hex.bytes(Hex.required(receipt, "logsBloom")),
              logs,
              List.of()));
    }
    return receipts;
  }

  static ContractLog log(JsonNode log) {
    var topics = log.path("topics").valueStream().map(Hex::hash).toList();
    return new ContractLog(
        Hex.address(Hex.required(log, "address")), topics, Hex.bytes(Hex.required(log, "data")));
  }
}
