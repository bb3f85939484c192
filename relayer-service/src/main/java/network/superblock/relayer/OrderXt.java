package network.superblock.relayer;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.api.order.SignedOrder;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import tools.jackson.databind.JsonNode;

/**
 * Builds the xT of an order. The relayer does not trust the network with its keys: it signs only
 * the order's own calls and {@code serve}, sends no ether, and computes the binding itself.
 */
record OrderXt(SignedOrder signed, SigningKey key, Instant deadline, Contracts contracts) {

  /** An OP rollup charges for each byte, beside the gas. This is enough for 250 calls. */
  private static final int MAX_SERVE_BYTES = 8 << 10;

  /** These addresses are the same on every rollup. */
  record Contracts(Address mailbox, Address router, Address orders) {
    static Contracts of(Address mailbox) {
      return new Contracts(
          mailbox, CallRouterContract.address(mailbox), OrdersContract.address(mailbox));
    }
  }

  private record Call(Address from, Address to, Bytes data) {}

  /** Returns the body for {@code POST /api/v1/xts/prepare}. */
  Map<String, Object> request() {
    var leg = Map.of("chainId", signed.chainId(), "calls", calls());
    return Map.of(
        "legs", List.of(leg), "serveFrom", key.address(), "deadline", deadline.getEpochSecond());
  }

  /**
   * Takes nonces, gas, fees and the {@code serve} legs from the network's answer.
   *
   * @throws IllegalArgumentException if the answer holds a call that the relayer must not sign
   */
  List<XtBinding.Unsigned> transactions(JsonNode prepared) {
    var all = new ArrayList<XtBinding.Unsigned>();
    var legs = prepared.required("legs");
    var own = calls();
    for (var i = 0; i < own.size(); i++) {
      all.add(unsigned(signed.chainId(), own.get(i), legs.requiredAt("/0/transactions/" + i)));
    }
    for (var i = 1; i < legs.size(); i++) {
      var fields = legs.get(i).requiredAt("/transactions/0");
      var chain = new ChainId(legs.get(i).required("chainId").asLong());
      all.add(unsigned(chain, serve(fields), fields));
    }
    return all;
  }

  static Wei costOf(List<XtBinding.Unsigned> transactions) {
    return transactions.stream().map(each -> each.body().maxCost()).reduce(Wei.ZERO, Wei::plus);
  }

  XtRequest sign(JsonNode prepared, List<XtBinding.Unsigned> transactions) {
    var network = new NetworkId(prepared.requiredAt("/binding/networkId").asString());
    var binding = XtBinding.of(network, deadline, transactions);
    var legs = new LinkedHashMap<ChainId, List<Bytes>>();
    for (var each : transactions) {
      var body = binding.attachTo(each.body(), contracts.mailbox());
      legs.computeIfAbsent(each.chain(), _ -> new ArrayList<>())
          .add(SignedTransaction.sign(body, key, each.chain()).raw());
    }
    return new XtRequest(
        legs.entrySet().stream()
            .map(leg -> new TransactionRequest(leg.getKey(), leg.getValue()))
            .toList());
  }

  private List<Call> calls() {
    var execute = new Call(key.address(), contracts.orders(), signed.execution());
    var approval = signed.approval();
    if (approval == null) {
      return List.of(execute);
    }
    var permit =
        Permit2.approval(
            signed.user(), approval.value(), approval.deadline(), approval.signature());
    return List.of(new Call(key.address(), signed.permit().permitted().token(), permit), execute);
  }

  private Call serve(JsonNode fields) {
    var to = Address.fromHex(fields.required("to").asString());
    var data = Bytes.fromHex(fields.required("data").asString());
    var isServe =
        (to.equals(contracts.router()) && CallRouterContract.isServe(data))
            || (to.equals(contracts.orders()) && OrdersContract.isServe(data));
    if (!isServe || data.size() > MAX_SERVE_BYTES) {
      throw new IllegalArgumentException(
          "it adds a call of " + to + " that is no serve, or too long");
    }
    return new Call(key.address(), to, data);
  }

  private XtBinding.Unsigned unsigned(ChainId chain, Call call, JsonNode fields) {
    var body =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            number(fields, "nonce"),
            number(fields, "gas"),
            Wei.of(number(fields, "maxFeePerGas")),
            Wei.of(number(fields, "maxPriorityFeePerGas")),
            Optional.of(call.to()),
            Wei.ZERO,
            call.data(),
            List.of());
    return new XtBinding.Unsigned(chain, call.from(), body);
  }

  private static long number(JsonNode fields, String name) {
    var number = fields.required(name).asLong();
    if (number < 0) {
      throw new IllegalArgumentException("its " + name + " is negative");
    }
    return number;
  }
}
