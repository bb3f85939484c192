package network.superblock.devnet.network;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.Port;
import network.superblock.embedded.StartFailedException;

/** Assigns a stable port to each component of a devnet. */
public final class Ports {
  /** The devnet's default ports. A per-rollup component adds its rollup's index to the port. */
  public enum Use {
    KAFKA(19_092),
    POSTGRES(15_432),
    L1(18_545),
    NODE(18_546),
    ENGINE(18_556),
    VERIFIER(18_566),
    VERIFIER_ENGINE(18_576),
    ENGINE_PROXY(18_586),
    CONSOLE(8080),
    SLOT_SERVICE(8081),
    XT_QUEUE_SERVICE(8082),
    BLOCK_STORE_SERVICE(8083),
    SUPERBLOCK_SERVICE(8084),
    RELAYER_SERVICE(8095),
    DEMO_SIGNER(8094),
    SEQUENCER(8085),
    GATEWAY(8100),
    GOSSIP(19_000);
    private final int usual;

    Use(int usual) {
      this.usual = usual;
    }
  }

  // The p2p-gateway's default port. The devnet skips it when it assigns ports to sequencers.
  private static final int DEFAULT_GATEWAY = 8090;

  private final Map<Integer, Port> given = new ConcurrentHashMap<>();
  private final boolean free;

  /** Assigns each devnet component its default port, or any unused port if {@code free} is set. */
  public Ports(Port console, boolean free) {
    this.free = free;
    given.put(Use.CONSOLE.usual, console.equals(Port.FREE) ? Port.findFree() : console);
  }

  public Port of(Use use) {
    return port(use.usual);
  }

  public Port of(Use use, Rollup rollup) {
    var usual = use.usual + rollup.index();
    return port(use == Use.SEQUENCER && usual >= DEFAULT_GATEWAY ? usual + 1 : usual);
  }

  private Port port(int usual) {
    return given.computeIfAbsent(usual, _ -> free ? Port.findFree() : Port.fixed(usual));
  }

  /** Throws a {@link StartFailedException} listing any service ports that are already in use. */
  public void requireFreeForServices(List<Rollup> rollups) {
    var needed = new LinkedHashMap<Port, Use>();
    for (var use : EnumSet.range(Use.CONSOLE, Use.DEMO_SIGNER)) {
      needed.put(of(use), use);
    }
    for (var use : EnumSet.range(Use.SEQUENCER, Use.GOSSIP)) {
      for (var rollup : rollups) {
        needed.put(of(use, rollup), use);
      }
    }
    needed.keySet().removeIf(Port::isFree);
    if (needed.isEmpty()) {
      return;
    }
    var taken = new StringJoiner(", ");
    needed.forEach((port, use) -> taken.add(port.number() + " (" + use + ")"));
    throw new StartFailedException(
        "another program uses port %s. Stop it, or choose other ports with --listen and --free-ports"
            .formatted(taken.toString().toLowerCase(Locale.ROOT).replace('_', '-')));
  }
}
