package network.superblock.xtqueue;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.protocol.queue.XtTraffic;
import network.superblock.testkit.ServiceBuilder;
import network.superblock.testkit.TestNetwork;
import network.superblock.xtqueue.RollupDirectory.Registration;
import network.superblock.xtqueue.simulation.XtSimulator.Timeouts;

/**
 * Stands in for the registry on L1. The test sets the sequencers' endpoints and the halt switch.
 */
final class ManualRegistry {

  /** This rollup is registered, but takes no part now. */
  static final ChainId IDLE = new ChainId(55555);

  /** This rollup has a planning node, which never responds. */
  static final ChainId VERIFIED = new ChainId(66666);

  /** Only one test uses this rollup, because the queue remembers its next block for 12 s. */
  static final ChainId SLOW_BLOCKS = new ChainId(44444);

  /** Each leg succeeds on this sequencer. All tests share it, and it ends with their JVM. */
  static final URI AGREEABLE = new ScriptedSequencer().endpoint();

  private static final Map<ChainId, Registration> ROLLUPS =
      Map.of(
          SLOW_BLOCKS,
          Registration.ACTIVE,
          VERIFIED,
          Registration.ACTIVE,
          Wallet.A,
          Registration.ACTIVE,
          Wallet.B,
          Registration.ACTIVE,
          Wallet.C,
          Registration.ACTIVE,
          IDLE,
          Registration.INACTIVE);

  final Map<ChainId, URI> sequencers = new ConcurrentHashMap<>();
  volatile Set<ChainId> leaving = Set.of();
  volatile XtTraffic traffic = XtTraffic.OPEN;

  ManualRegistry() {
    resetSequencers();
  }

  /** Gives A and B a sequencer on which each leg succeeds, and the other rollups none. */
  void resetSequencers() {
    sequencers.put(Wallet.A, AGREEABLE);
    sequencers.put(Wallet.B, AGREEABLE);
    sequencers.keySet().retainAll(Set.of(Wallet.A, Wallet.B));
  }

  /** Prepares a replica of the queue that asks this registry and uses the network's database. */
  ServiceBuilder queue(TestNetwork network, String replica) {
    return queueWithoutHaltSwitch(network, replica).withBean(XtHaltSwitch.class, () -> traffic);
  }

  ServiceBuilder queueWithoutHaltSwitch(TestNetwork network, String replica) {
    Wallet.follow(network);
    return network
        .service(XtQueueApplication.class, new Sender.Publisher(Role.XT_QUEUE_SERVICE, replica))
        .withDatabase()
        .set("superblock.http.keep-alive", "1s")
        .set("superblock.queue.planning-nodes." + VERIFIED, "http://127.0.0.1:1")
        // These run on the machine's clock, so a slow machine must not reach them.
        .withBean(
            Timeouts.class,
            new Timeouts(TestNetwork.TIMEOUT, TestNetwork.TIMEOUT, TestNetwork.TIMEOUT))
        .withBean(LeavingRollups.class, () -> leaving)
        .withBean(RollupDirectory.class, chain -> ROLLUPS.getOrDefault(chain, Registration.UNKNOWN))
        .withBean(
            RollupMailboxes.class,
            chain -> Optional.of(TestNetwork.MAILBOX).filter(_ -> ROLLUPS.containsKey(chain)))
        .withBean(SequencerEndpoints.class, chain -> Optional.ofNullable(sequencers.get(chain)));
  }
}
