package network.superblock.relayer.jsonrpc;

import java.math.BigInteger;
import java.util.List;
import java.util.function.IntFunction;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.Quantity;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import org.web3j.rlp.RlpDecoder;
import org.web3j.rlp.RlpList;
import org.web3j.rlp.RlpString;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes and reads transactions in the forms of Ethereum's JSON-RPC. */
public final class TransactionJson {

  private TransactionJson() {}

  /** Returns the call object for {@code eth_call}. Omits fees, to skip the base fee check. */
  static ObjectNode callOf(SignedTransaction signed) {
    var body = signed.body();
    var call =
        JsonNodeFactory.instance
            .objectNode()
            .put("from", signed.sender().toString())
            .put("to", body.recipient().map(Address::toString).orElse(null))
            .put("gas", hex(body.gasLimit()))
            .put("value", hex(body.value().amount()))
            .put("input", body.data().toString());
    for (var entry : body.authorizations()) {
      entry.toJsonRpc().forEach(call.withArrayProperty("authorizationList").addObject()::put);
    }
    return call;
  }

  /**
   * Reads the EIP-7702 authorizations of a call object.
   *
   * @throws IllegalArgumentException if one is malformed or not signed
   */
  public static List<Authorization> authorizationsOf(JsonNode call) {
    return call.path("authorizationList")
        .valueStream()
        .map(entry ->
            new Authorization(
                numberOf(entry, "chainId", 256),
                Address.fromHex(entry.path("address").asString("")),
                numberOf(entry, "nonce", 63).longValue(),
                numberOf(entry, "yParity", 8).longValue(),
                numberOf(entry, "r", 256),
                numberOf(entry, "s", 256)))
        .toList();
  }

  private static BigInteger numberOf(JsonNode authorization, String field, int bits) {
    return Quantity.parse(authorization.path(field).asString(""))
        .filter(it -> it.bitLength() <= bits)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "an authorization's %s must be a hex number of at most %d bits"
                    .formatted(field, bits)));
  }

  /** Returns the {@code eth_getTransactionByHash} result for a pending transaction. */
  public static ObjectNode pending(ChainId chain, SignedTransaction signed) {
    var body = signed.body();
    var raw = signed.raw();
    var isLegacy = body.type() == Transaction.Type.LEGACY;
    var encoded = raw.slice(isLegacy ? 0 : 1, raw.size()).toArray();
    var fromEnd =
        ((RlpList) RlpDecoder.decode(encoded).getValues().getFirst()).getValues().reversed();
    IntFunction<String> signature = i -> hex(((RlpString) fromEnd.get(i)).asPositiveBigInteger());
    var json =
        callOf(signed)
            .put("hash", signed.hash().toString())
            .put("type", hex(isLegacy ? 0 : raw.get(0)))
            .put("chainId", hex(chain.value()))
            .put("nonce", hex(body.nonce()))
            .put("gasPrice", hex(body.feeCap().amount()))
            .put("v", signature.apply(2))
            .put("r", signature.apply(1))
            .put("s", signature.apply(0))
            .putNull("blockHash")
            .putNull("blockNumber")
            .putNull("transactionIndex");
    if (isLegacy) {
      return json;
    }
    var entries = json.put("yParity", signature.apply(2)).putArray("accessList");
    for (var entry : body.accessList()) {
      var keys =
          entries.addObject().put("address", entry.account().toString()).putArray("storageKeys");
      entry.storageKeys().forEach(key -> keys.add(key.toString()));
    }
    return body.type() == Transaction.Type.ACCESS_LIST
        ? json
        : json.put("maxFeePerGas", hex(body.feeCap().amount()))
            .put("maxPriorityFeePerGas", hex(body.tipCap().amount()));
  }

  public static String hex(long number) {
    return "0x" + Long.toHexString(number);
  }

  private static String hex(BigInteger number) {
    return "0x" + number.toString(16);
  }
}
