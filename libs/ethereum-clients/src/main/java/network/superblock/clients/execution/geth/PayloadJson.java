package network.superblock.clients.execution.geth;

import java.math.BigInteger;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.trie.OrderedRoot;
import network.superblock.ethereum.trie.PatriciaTrie;
import network.superblock.protocol.sequencer.BlockAttributes;
import network.superblock.service.lifecycle.UnavailableException;
import org.web3j.crypto.Hash;
import tools.jackson.databind.JsonNode;

/** Payloads and attributes as the Engine API writes them since Prague. */
final class PayloadJson {

  /** A rollup has no beacon chain. */
  static final Hash32 NO_BEACON_BLOCK = Hash32.ZERO;

  private static final Bytes NO_NONCE = Bytes.of(new byte[8]);

  private PayloadJson() {}

  static Map<String, Object> write(BlockAttributes attributes) {
    return Map.of(
        "timestamp",
        Hex.of(attributes.timestamp().getEpochSecond()),
        "prevRandao",
        attributes.randomness().toString(),
        "suggestedFeeRecipient",
        attributes.feeRecipient().toString(),
        "withdrawals",
        List.of(),
        "parentBeaconBlockRoot",
        NO_BEACON_BLOCK.toString());
  }

  /** An ExecutionPayloadV3. */
  static Map<String, Object> write(EthereumBlock block) {
    var header = block.header();
    var json = new LinkedHashMap<String, Object>();
    json.put("parentHash", header.parentHash().toString());
    json.put("feeRecipient", header.feeRecipient().toString());
    json.put("stateRoot", header.stateRoot().toString());
    json.put("receiptsRoot", header.receiptsRoot().toString());
    json.put("logsBloom", header.logsBloom().toString());
    json.put("prevRandao", header.randomness().toString());
    json.put("blockNumber", Hex.of(header.number().value()));
    json.put("gasLimit", Hex.of(header.gasLimit()));
    json.put("gasUsed", Hex.of(header.gasUsed()));
    json.put("timestamp", Hex.of(header.timestamp().getEpochSecond()));
    json.put("extraData", header.extraData().toString());
    json.put("baseFeePerGas", Hex.of(header.baseFee()));
    json.put("blockHash", header.hash().toString());
    json.put("transactions", block.transactions().stream().map(Bytes::toString).toList());
    json.put("withdrawals", List.of());
    json.put("blobGasUsed", Hex.of(header.blobGasUsed()));
    json.put("excessBlobGas", Hex.of(header.excessBlobGas()));
    return json;
  }

  /** Reads an answer of {@code engine_getPayload} or {@code testing_buildBlockV1}. */
  static Payload read(JsonNode envelope) {
    var json = Hex.required(envelope, "executionPayload");
    var requests = Hex.field(envelope, "executionRequests").map(Hex::bytesList).orElse(List.of());
    var transactions = Hex.bytesList(Hex.required(json, "transactions"));
    var header =
        new BlockHeader(
            Hex.hash(Hex.required(json, "parentHash")),
            Hex.address(Hex.required(json, "feeRecipient")),
            Hex.hash(Hex.required(json, "stateRoot")),
            OrderedRoot.of(transactions),
            Hex.hash(Hex.required(json, "receiptsRoot")),
            Hex.bytes(Hex.required(json, "logsBloom")),
            BigInteger.ZERO,
            new BlockNumber(Hex.quantity(Hex.required(json, "blockNumber"))),
            Hex.quantity(Hex.required(json, "gasLimit")),
            Hex.quantity(Hex.required(json, "gasUsed")),
            Instant.ofEpochSecond(Hex.quantity(Hex.required(json, "timestamp"))),
            Hex.bytes(Hex.required(json, "extraData")),
            Hex.hash(Hex.required(json, "prevRandao")),
            NO_NONCE,
            Hex.integer(Hex.required(json, "baseFeePerGas")),
            PatriciaTrie.EMPTY_ROOT,
            Hex.quantity(Hex.required(json, "blobGasUsed")),
            Hex.quantity(Hex.required(json, "excessBlobGas")),
            NO_BEACON_BLOCK,
            hash(requests));
    if (!header.hash().equals(Hex.hash(Hex.required(json, "blockHash")))) {
      throw new UnavailableException(
          "the execution client built a block that does not hash to its hash: is its chain on the"
              + " Prague or Osaka fork?");
    }
    return new Payload(new EthereumBlock(header, transactions), requests);
  }

  /** The hash of a block's requests. See EIP-7685. */
  private static Hash32 hash(List<Bytes> requests) {
    var hashes = requests.stream().map(request -> Bytes.of(Hash.sha256(request.toArray())));
    return Hash32.of(Hash.sha256(hashes.reduce(Bytes.EMPTY, Bytes::concat).toArray()));
  }
}
