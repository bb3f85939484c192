package network.superblock.devnet.network;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import network.superblock.embedded.Port;
import network.superblock.embedded.StartFailedException;

/**
 * Where each part listens, on loopback.
 *
 * @param rollups the execution clients of each
 * @param console the web page
 * @param demoSigner signs demo xTs for that page
 * @param gateways the p2p-gateways' HTTP, one for each sequencer
 * @param gossip where those gateways listen to their peers
 */
public record Ports(
    Port kafka,
    Port postgres,
    Port l1,
    List<RollupPorts> rollups,
    Port slotService,
    Port xtQueueService,
    Port blockStoreService,
    Port superblockService,
    Port console,
    Port demoSigner,
    List<Port> sequencers,
    List<Port> gateways,
    List<Port> gossip) {

  /**
   * Where a rollup's execution clients listen.
   *
   * @param engine the Engine API of the client that builds
   * @param verifier JSON-RPC of the client that executes the blocks again
   */
  public record RollupPorts(Port node, Port engine, Port verifier, Port verifierEngine) {

    private static RollupPorts fixed(int index) {
      return new RollupPorts(
          Port.fixed(FIRST_ROLLUP + index),
          Port.fixed(FIRST_ENGINE + index),
          Port.fixed(FIRST_VERIFIER + index),
          Port.fixed(FIRST_VERIFIER_ENGINE + index));
    }

    /** Ones that nobody uses. */
    public static RollupPorts free() {
      return new RollupPorts(Port.findFree(), Port.findFree(), Port.findFree(), Port.findFree());
    }
  }

  private static final int KAFKA = 19_092;
  private static final int POSTGRES = 15_432;
  private static final int L1 = 18_545;
  private static final int FIRST_ROLLUP = 18_546;
  private static final int FIRST_ENGINE = 18_556;
  private static final int FIRST_VERIFIER = 18_566;
  private static final int FIRST_VERIFIER_ENGINE = 18_576;
  private static final int FIRST_SERVICE = 8081;
  private static final int FIRST_SEQUENCER = 8085;
  private static final int P2P_GATEWAY = 8090;
  // Behind the last of eight sequencers.
  private static final int DEMO_SIGNER = 8094;
  private static final int FIRST_GATEWAY = 8100;
  private static final int FIRST_GOSSIP = 19_000;

  /** The same on every machine, so that they can be remembered. */
  public static Ports fixed(int chains, Port console) {
    return new Ports(
        Port.fixed(KAFKA),
        Port.fixed(POSTGRES),
        Port.fixed(L1),
        each(chains, RollupPorts::fixed),
        Port.fixed(FIRST_SERVICE),
        Port.fixed(FIRST_SERVICE + 1),
        Port.fixed(FIRST_SERVICE + 2),
        Port.fixed(FIRST_SERVICE + 3),
        console,
        Port.fixed(DEMO_SIGNER),
        each(chains, i -> Port.fixed(sequencer(i))),
        each(chains, i -> Port.fixed(FIRST_GATEWAY + i)),
        each(chains, i -> Port.fixed(FIRST_GOSSIP + i)));
  }

  /** Ones that nobody uses, so that networks run side by side. */
  public static Ports free(int chains, Port console) {
    return new Ports(
        Port.findFree(),
        Port.findFree(),
        Port.findFree(),
        each(chains, _ -> RollupPorts.free()),
        Port.findFree(),
        Port.findFree(),
        Port.findFree(),
        Port.findFree(),
        console,
        Port.findFree(),
        each(chains, _ -> Port.findFree()),
        each(chains, _ -> Port.findFree()),
        each(chains, _ -> Port.findFree()));
  }

  /**
   * Checks that the services can listen, all at once: with a part of them it would be none.
   *
   * @throws StartFailedException which names the ports that are taken
   */
  public void requireFreeForServices() {
    var taken = new ArrayList<String>();
    services()
        .forEach((name, port) -> {
          if (!port.isFree()) taken.add("%d (%s)".formatted(port.number(), name));
        });
    if (!taken.isEmpty())
      throw new StartFailedException(
          "another program uses port %s. Stop it, or choose other ports with --listen and --free-ports"
              .formatted(String.join(", ", taken)));
  }

  private SortedMap<String, Port> services() {
    var services = new TreeMap<String, Port>();
    services.put("slot-service", slotService);
    services.put("xt-queue-service", xtQueueService);
    services.put("block-store-service", blockStoreService);
    services.put("superblock-service", superblockService);
    services.put("console", console);
    services.put("demo signer", demoSigner);
    for (var i = 0; i < sequencers.size(); i++) {
      services.put("sequencer " + (i + 1), sequencers.get(i));
      services.put("p2p-gateway " + (i + 1), gateways.get(i));
      services.put("gossip of p2p-gateway " + (i + 1), gossip.get(i));
    }
    return services;
  }

  private static int sequencer(int index) {
    var port = FIRST_SEQUENCER + index;
    return port < P2P_GATEWAY ? port : port + 1;
  }

  private static <P> List<P> each(int count, IntFunction<P> port) {
    return IntStream.range(0, count).mapToObj(port).toList();
  }
}
