package network.superblock.cli.network;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.cli.command.Finding;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Hash32;
import tools.jackson.databind.JsonNode;

/**
 * L1's slots, as the timestamps of its newest blocks show them. See docs/spec/time.md, "Time".
 *
 * @param start when one of the slots started
 * @param length a slot's length, in whole seconds
 */
public record L1Slots(Instant start, Duration length) {

  public static final String PLACE = "the slots";

  /** A slot may be empty. Among this many blocks, two stand in neighbouring slots. */
  private static final int BLOCKS = 16;

  /**
   * Reads the slots; empty if L1 has no fixed ones. Only a beacon chain keeps slots. A test node
   * such as anvil may look regular for hours, and shifts at its next start.
   */
  static Optional<L1Slots> of(NodeClient l1) {
    var latest = l1.call("eth_getBlockByNumber", "latest", false);
    var none = Hash32.ZERO.toString();
    if (latest.path("parentBeaconBlockRoot").asString(none).equals(none)) {
      return Optional.empty();
    }
    var head = quantity(latest, "number");
    var time = quantity(latest, "timestamp");
    var seconds = BigInteger.ZERO;
    // Block 0 is older than the beacon chain, so its time says nothing.
    for (var number = Math.max(1, head - BLOCKS); number < head; number++) {
      var block = l1.call("eth_getBlockByNumber", "0x" + Long.toHexString(number), false);
      if (block.isObject()) {
        seconds = seconds.gcd(BigInteger.valueOf(time - quantity(block, "timestamp")));
      }
    }
    return seconds.longValue() < 2
        ? Optional.empty()
        : Optional.of(
            new L1Slots(Instant.ofEpochSecond(time), Duration.ofSeconds(seconds.longValue())));
  }

  /** Checks a network's slots against L1's. Without fixed slots on L1, any slots are good. */
  public static Finding check(NodeClient l1, Instant genesis, Duration duration) {
    return of(l1)
        .map(slots -> slots.check(genesis, duration))
        .orElseGet(() -> Finding.good(PLACE, "need no alignment, because L1 has no fixed slots"));
  }

  /**
   * Checks that the network's slots are aligned with L1's: each of the longer ones must start
   * together with one of the shorter ones.
   */
  public Finding check(Instant genesis, Duration duration) {
    var shorter = Math.min(duration.toMillis(), length.toMillis());
    if (Math.max(duration.toMillis(), length.toMillis()) % shorter != 0) {
      return Finding.bad(
          PLACE,
          "last %d ms, but L1's last %d ms".formatted(duration.toMillis(), length.toMillis()),
          "set network.slotDuration to a multiple of L1's, as docs/operators/l1.md says");
    }
    var late = Math.floorMod(Duration.between(start, genesis).toMillis(), shorter);
    return Finding.of(
        late == 0,
        PLACE,
        late == 0
            ? "are aligned with L1's slots of %d s".formatted(length.toSeconds())
            : "start %d ms after L1's".formatted(late),
        "give a new network the genesis %s. Never change a running one's; see docs/operators/l1.md"
            .formatted(genesis.minusMillis(late)));
  }

  /** Returns {@code start}, or the last start before {@code now} if L1's clock is ahead of it. */
  Instant startBy(Instant now) {
    var ahead = Math.max(0, start.getEpochSecond() - now.getEpochSecond());
    return start.minus(length.multipliedBy(Math.ceilDiv(ahead, length.toSeconds())));
  }

  private static long quantity(JsonNode block, String field) {
    return Long.decode(block.required(field).asString());
  }
}
