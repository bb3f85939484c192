package network.superblock.devnet.network;

import static java.time.temporal.ChronoUnit.SECONDS;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SlotSchedule;

/**
 * A devnet's settings that never change after its creation.
 *
 * @param id the network id, which signatures cover
 * @param genesis when slot 1 starts; a multiple of the slot's length since the epoch
 * @param genesisHash the parent of the first superblock
 * @param slot a slot's length, in whole seconds
 * @param chains the initial number of rollups, 2 to 8
 * @param clients each rollup's execution client; the last applies to all remaining rollups
 */
public record NetworkFacts(
    String id,
    Instant genesis,
    Hash32 genesisHash,
    Duration slot,
    int chains,
    List<RollupClient> clients) {

  public static final int MIN_CHAINS = 2;
  public static final int MAX_CHAINS = 8;

  public static final Duration SHORTEST_SLOT = Duration.ofSeconds(2);
  private static final Duration SCP_TIMER = Duration.ofSeconds(3);
  private static final Duration LEAD = Duration.ofSeconds(5);

  public NetworkFacts {
    clients = List.copyOf(clients);
    if (clients.isEmpty() || clients.size() > chains) {
      throw new IllegalArgumentException("%d rollups cannot run on %s".formatted(chains, clients));
    }
    if (chains < MIN_CHAINS || chains > MAX_CHAINS) {
      throw new IllegalArgumentException(
          "a devnet has %d to %d rollups, not %d".formatted(MIN_CHAINS, MAX_CHAINS, chains));
    }
    if (slot.compareTo(SHORTEST_SLOT) < 0 || !slot.equals(slot.truncatedTo(SECONDS))) {
      throw new IllegalArgumentException("a slot lasts whole seconds, two or more, not " + slot);
    }
    if (!genesis.equals(genesis.truncatedTo(SECONDS))) {
      throw new IllegalArgumentException("genesis is a whole second, not " + genesis);
    }
  }

  /** Creates the settings of a new network, whose slot 1 starts in a few seconds. */
  public static NetworkFacts create(
      Duration slot, int chains, List<RollupClient> clients, Instant now, RandomGenerator random) {
    var salt = new byte[32];
    random.nextBytes(salt);
    var id = "devnet-" + HexFormat.of().formatHex(salt, 0, 4);
    return new NetworkFacts(
        id, alignedAfter(now.plus(LEAD), slot), Hash32.of(salt), slot, chains, clients);
  }

  /**
   * Returns the devnet's slot schedule. xTs may start in the first two thirds of a slot. The vote
   * timeout is a quarter of a slot, and at least 3 s unless that exceeds half a slot.
   */
  public SlotSchedule schedule() {
    var vote =
        Collections.max(
            List.of(slot.dividedBy(4), Collections.min(List.of(slot.dividedBy(2), SCP_TIMER))));
    return new SlotSchedule(genesis, slot, Duration.ofMillis(slot.toMillis() * 2 / 3), vote);
  }

  /** Returns the timestamp of the rollups' genesis blocks, one slot before slot 1. */
  public Instant rollupGenesis() {
    return genesis.minus(slot);
  }

  public List<Rollup> rollups() {
    return IntStream.range(0, chains).mapToObj(Rollup::number).toList();
  }

  public RollupClient clientOf(Rollup rollup) {
    return clients.get(Math.min(rollup.index(), clients.size() - 1));
  }

  private static Instant alignedAfter(Instant time, Duration slot) {
    var slots = Math.ceilDiv(time.getEpochSecond() + 1, slot.toSeconds());
    return Instant.ofEpochSecond(slots * slot.toSeconds());
  }
}
