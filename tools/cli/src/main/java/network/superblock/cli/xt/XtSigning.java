package network.superblock.cli.xt;

import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.cli.command.RefusedException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBinding;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Signs a user's calls with what the network has prepared for them. The network is not trusted:
 * this class builds each transaction from the user's own call, takes only the nonce, the gas and
 * the fees from the answer, and computes the binding itself.
 */
public final class XtSigning {

  private final Map<Address, SigningKey> keys = new LinkedHashMap<>();
  private final JsonNode request;

  /**
   * Matches calls and keys. With a single key, a call may leave out {@code from}.
   *
   * @throws RefusedException if a call has no key
   */
  public XtSigning(JsonNode calls, List<SigningKey> signers) {
    signers.forEach(key -> keys.put(key.address(), key));
    this.request = calls.deepCopy();
    if (!request.path("legs").isArray()) {
      throw new RefusedException("the file needs a list \"legs\": see docs/rollups/submit.md");
    }
    for (var leg : request.path("legs")) {
      for (var call : leg.path("calls")) {
        if (call instanceof ObjectNode fields && !call.hasNonNull("from") && keys.size() == 1) {
          fields.put("from", signers.getFirst().address().toString());
        }
        var _ = keyOf(call);
      }
    }
  }

  /** Returns the body for {@code POST /api/v1/xts/prepare}. */
  JsonNode request() {
    return request;
  }

  /**
   * Signs, and returns the body for {@code POST /api/v1/xts}.
   *
   * @param maxFee the most that the gas of all transactions may cost together
   * @throws RefusedException if the answer is not what the user asked for
   */
  public JsonNode sign(JsonNode prepared, Wei maxFee, Instant now) {
    try {
      return checkAndSign(prepared, maxFee, now);
    } catch (JacksonException | IllegalArgumentException | DateTimeException _) {
      throw differs("it cannot be read");
    }
  }

  private JsonNode checkAndSign(JsonNode prepared, Wei maxFee, Instant now) {
    var unsigned = new ArrayList<XtBinding.Unsigned>();
    var answers = new ArrayList<JsonNode>();
    var legs = request.path("legs");
    for (var i = 0; i < legs.size(); i++) {
      var chain = new ChainId(legs.get(i).required("chainId").asLong());
      var calls = legs.get(i).path("calls");
      for (var j = 0; j < calls.size(); j++) {
        var answer = prepared.required("legs").required(i).required("transactions").required(j);
        answers.add(answer);
        var sender = keyOf(calls.get(j)).address();
        unsigned.add(new XtBinding.Unsigned(chain, sender, body(calls.get(j), answer)));
      }
    }
    var binding = binding(prepared.required("binding"), unsigned, now);
    var fee =
        unsigned.stream()
            .map(each -> each.body().feeCap().times(each.body().gasLimit()))
            .reduce(Wei.ZERO, Wei::plus);
    if (fee.compareTo(maxFee) > 0) {
      throw new RefusedException(
          "its gas may cost %s wei, and --max-fee allows %s. Nothing was signed"
              .formatted(fee, maxFee));
    }
    var xt = JsonMapper.shared().createObjectNode();
    var signed = xt.putArray("transactions");
    var next = 0;
    for (var leg : legs) {
      var raw =
          signed
              .addObject()
              .put("chainId", leg.get("chainId").asLong())
              .putArray("rawTransactions");
      for (var call : leg.path("calls")) {
        var each = unsigned.get(next);
        var mailbox =
            Address.fromHex(answers.get(next++).requiredAt("/accessList/0/address").asString());
        var body = binding.attachTo(each.body(), mailbox);
        raw.add(SignedTransaction.sign(body, keyOf(call), each.chain()).raw().toString());
      }
    }
    return xt;
  }

  /** The hash covers every field, so it differs if the network has changed any call. */
  private XtBinding binding(JsonNode answer, List<XtBinding.Unsigned> unsigned, Instant now) {
    var deadline = Instant.ofEpochSecond(chosen(request, answer, "deadline"));
    var binding =
        XtBinding.of(new NetworkId(answer.required("networkId").asString()), deadline, unsigned);
    if (!binding.hash().equals(Hash32.fromHex(answer.required("hash").asString()))) {
      throw differs("its binding belongs to other transactions");
    }
    if (binding.isTooFarFrom(now)) {
      throw differs("its deadline " + deadline + " is over an hour away by this machine's clock");
    }
    return binding;
  }

  private static Transaction body(JsonNode call, JsonNode answer) {
    var value = text(call, "value").orElse("0");
    return new Transaction(
        Transaction.Type.DYNAMIC_FEE,
        chosen(call, answer, "nonce"),
        chosen(call, answer, "gas"),
        Wei.of(answer.required("maxFeePerGas").asLong()),
        Wei.of(answer.required("maxPriorityFeePerGas").asLong()),
        text(call, "to").map(Address::fromHex),
        new Wei(
            value.startsWith("0x")
                ? new BigInteger(value.substring(2), 16)
                : new BigInteger(value)),
        text(call, "data").map(Bytes::fromHex).orElse(Bytes.EMPTY),
        List.of());
  }

  /** The user's own choice goes before the network's. */
  private static long chosen(JsonNode own, JsonNode answer, String field) {
    var number = (own.hasNonNull(field) ? own : answer).required(field).asLong();
    if (number < 0) {
      throw differs("its " + field + " is negative");
    }
    return number;
  }

  private SigningKey keyOf(JsonNode call) {
    var from = call.path("from").isString() ? call.get("from").stringValue() : "";
    return keys.values().stream()
        .filter(key -> key.address().toString().equalsIgnoreCase(from))
        .findFirst()
        .orElseThrow(() ->
            new RefusedException(
                "a call is from \"%s\", but the key files are those of %s"
                    .formatted(from, keys.keySet())));
  }

  private static Optional<String> text(JsonNode call, String field) {
    return call.hasNonNull(field) ? Optional.of(call.get(field).asString()) : Optional.empty();
  }

  private static RefusedException differs(String how) {
    return new RefusedException(
        "the network's answer is not what you asked for: " + how + ". Nothing was signed");
  }
}
