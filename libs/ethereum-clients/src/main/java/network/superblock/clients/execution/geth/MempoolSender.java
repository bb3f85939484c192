package network.superblock.clients.execution.geth;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import tools.jackson.databind.JsonNode;

/**
 * A sender's transactions as {@code txpool_inspect} lists them. That listing has one short line for
 * each, whatever its size, but no hash and no tip. Geth's other listings hold all calldata.
 *
 * @param pending the executable transactions, sorted by nonce
 * @param queued the transactions after a nonce gap
 */
record MempoolSender(Address address, List<Line> pending, List<Line> queued) {

  static final String LISTING = "txpool_inspect";
  static final long SMALLEST_GAS = 21_000;

  private static final Pattern GAS_AND_FEE_CAP =
      Pattern.compile("\\+ (\\d{1,18}) gas . (\\d+) wei");
  private static final long LARGEST_TRANSACTION = 128 << 10;
  private static final long JSON_WITHOUT_DATA = 1 << 10;

  /** The minimum gas per byte of calldata (EIP-7623). */
  private static final long GAS_PER_BYTE = 10;

  /** One mempool transaction from {@code txpool_inspect}, with its gas limit and fee cap in wei. */
  record Line(long nonce, long gas, BigInteger feeCap) {}

  /** Reads the senders that have a pending transaction. */
  static List<MempoolSender> allIn(JsonNode listing) {
    return listing.path("pending").propertyNames().stream().map(key -> of(listing, key)).toList();
  }

  /** Returns the nonces of one sender's pending and queued transactions. */
  static List<Long> noncesIn(JsonNode listing, Address sender) {
    var name = sender.toString();
    return listing
        .valueStream()
        .flatMap(JsonNode::propertyStream)
        .filter(each -> each.getKey().equalsIgnoreCase(name))
        .flatMap(each -> each.getValue().propertyNames().stream())
        .map(Long::parseUnsignedLong)
        .toList();
  }

  private static MempoolSender of(JsonNode listing, String key) {
    return new MempoolSender(
        Address.fromHex(key),
        lines(listing.path("pending").path(key)),
        lines(listing.path("queued").path(key)));
  }

  private static List<Line> lines(JsonNode byNonce) {
    return byNonce
        .propertyStream()
        .map(MempoolSender::line)
        .sorted(Comparator.comparingLong(Line::nonce))
        .toList();
  }

  private static Line line(Map.Entry<String, JsonNode> entry) {
    var fields = GAS_AND_FEE_CAP.matcher(entry.getValue().asString(""));
    if (!fields.find()) {
      throw new MalformedResponseException(LISTING + " returned " + entry.getValue());
    }
    return new Line(
        Long.parseUnsignedLong(entry.getKey()),
        Long.parseLong(fields.group(1)),
        new BigInteger(fields.group(2)));
  }

  /** Returns true if a pending transaction of this sender fits the gas left and could pay a tip. */
  boolean mayFollow(long gasLeft, BigInteger baseFee) {
    return pending.stream()
        .takeWhile(line -> line.feeCap().compareTo(baseFee) > 0)
        .anyMatch(line -> line.gas() <= gasLeft);
  }

  /** Returns an upper bound for the JSON size of this sender's mempool transactions. */
  long largestContent() {
    var all = new ArrayList<>(pending);
    all.addAll(queued);
    return all.stream()
        .mapToLong(
            line -> Math.min(LARGEST_TRANSACTION, (line.gas() - SMALLEST_GAS) / GAS_PER_BYTE))
        .map(data -> JSON_WITHOUT_DATA + 2 * data)
        .sum();
  }
}
