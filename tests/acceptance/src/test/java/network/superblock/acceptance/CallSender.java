package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.rest.RestClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.XtId;
import org.web3j.crypto.AccessListObject;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Gives the network one call on rollup A, and signs all the legs that it finds for that call. */
final class CallSender implements AutoCloseable {

  private final DevKey key;
  private final RestClient console;

  CallSender(TestDevnet network, DevKey key) {
    this.key = key;
    this.console = new RestClient(network.devnet().endpoints().console());
  }

  JsonNode prepare(Address contract, Bytes data) {
    var from = key.address().toString();
    var request = JsonMapper.shared().createObjectNode().put("serveFrom", from);
    var leg = request.putArray("legs").addObject().put("chainId", A.value());
    var call = leg.putArray("calls").addObject().put("from", from);
    call.put("to", contract.toString()).put("data", data.toString());
    return console.post("/api/v1/xts/prepare", request).required();
  }

  XtId submit(JsonNode prepared) {
    assertThat(prepared.get("wouldCommit").asBoolean()).as("%s", prepared).isTrue();
    var request = JsonMapper.shared().createObjectNode();
    var legs = request.putArray("transactions");
    for (var leg : prepared.get("legs")) {
      var signed = legs.addObject().put("chainId", leg.get("chainId").asLong());
      signed.putArray("rawTransactions").add(sign(leg.at("/transactions/0")));
    }
    var id = console.post("/api/v1/xts", request).required().get("xtId").asString();
    return XtId.fromHex(id);
  }

  private String sign(JsonNode fields) {
    var binding = fields.at("/accessList/0");
    var keys = binding.get("storageKeys").valueStream().map(JsonNode::asString).toList();
    var transaction =
        RawTransaction.createTransaction(
            fields.get("chainId").asLong(),
            fields.get("nonce").asBigInteger(),
            fields.get("gas").asBigInteger(),
            fields.get("to").asString(),
            BigInteger.ZERO,
            fields.get("data").asString(),
            fields.get("maxPriorityFeePerGas").asBigInteger(),
            fields.get("maxFeePerGas").asBigInteger(),
            List.of(new AccessListObject(binding.get("address").asString(), keys)));
    return Numeric.toHexString(
        TransactionEncoder.signMessage(transaction, Credentials.create(key.privateKey())));
  }

  @Override
  public void close() {
    console.close();
  }
}
