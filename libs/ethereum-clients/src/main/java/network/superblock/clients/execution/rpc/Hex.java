package network.superblock.clients.execution.rpc;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.service.lifecycle.UnavailableException;
import tools.jackson.databind.JsonNode;

/**
 * Converts values to and from JSON-RPC's hex encoding. If an execution client sends a malformed
 * value, the client is treated as unavailable.
 */
public final class Hex {

  private Hex() {}

  public static String of(long quantity) {
    return "0x" + Long.toHexString(quantity);
  }

  public static String of(BigInteger quantity) {
    return "0x" + quantity.toString(16);
  }

  public static BigInteger integer(JsonNode node) {
    var text = text(node);
    try {
      return text.length() == 2 ? BigInteger.ZERO : new BigInteger(text.substring(2), 16);
    } catch (NumberFormatException _) {
      throw malformed(node);
    }
  }

  public static long quantity(JsonNode node) {
    try {
      return integer(node).longValueExact();
    } catch (ArithmeticException _) {
      throw malformed(node);
    }
  }

  public static Bytes bytes(JsonNode node) {
    try {
      return Bytes.fromHex(text(node));
    } catch (IllegalArgumentException _) {
      throw malformed(node);
    }
  }

  public static List<Bytes> bytesList(JsonNode array) {
    return array.valueStream().map(Hex::bytes).toList();
  }

  /** Reads a 32-byte word, which some responses encode as a quantity without leading zeros. */
  public static Hash32 word(JsonNode node) {
    var number = integer(node);
    if (number.bitLength() > 256) {
      throw malformed(node);
    }
    return Hash32.fromHex("%064x".formatted(number));
  }

  public static Hash32 hash(JsonNode node) {
    return new Hash32(bytes(node));
  }

  public static Address address(JsonNode node) {
    return new Address(bytes(node));
  }

  public static Optional<JsonNode> field(JsonNode node, String name) {
    var value = node.path(name);
    return value.isMissingNode() || value.isNull() ? Optional.empty() : Optional.of(value);
  }

  public static JsonNode required(JsonNode node, String name) {
    return field(node, name)
        .orElseThrow(() -> new UnavailableException("the execution client gave no " + name));
  }

  private static String text(JsonNode node) {
    if (!node.isString() || !node.stringValue().startsWith("0x")) {
      throw malformed(node);
    }
    return node.stringValue();
  }

  private static UnavailableException malformed(JsonNode node) {
    var text = node.toString();
    return new UnavailableException(
        "the execution client gave no hex: " + text.substring(0, Math.min(text.length(), 80)));
  }
}
