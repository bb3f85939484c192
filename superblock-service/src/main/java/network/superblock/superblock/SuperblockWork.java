package network.superblock.superblock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.runtime.http.News;
import network.superblock.runtime.kafka.SlotPlace;
import network.superblock.runtime.kafka.TopicClients;
import network.superblock.runtime.l1.L1Client;
import network.superblock.runtime.l1.L1Properties;
import network.superblock.runtime.lifecycle.Activity;
import network.superblock.runtime.lifecycle.Outage;
import network.superblock.runtime.lifecycle.Reason;
import network.superblock.runtime.lifecycle.ServiceStop;
import network.superblock.runtime.lifecycle.UnavailableException;
import network.superblock.runtime.settings.NetworkProperties;
import network.superblock.superblock.l1.SettlementReader;
import network.superblock.superblock.l1.SettlementWriter;
import network.superblock.superblock.publishing.PublishingLane;
import org.web3j.protocol.Web3j;
import org.web3j.utils.Numeric;

/**
 * The service at work: one thread follows the slots, one brings L1 and the stored superblocks
 * together, one tells the network, one forgets what is old. They share nothing but the database.
 */
final class SuperblockWork implements Activity {

  private static final Duration BETWEEN_PRUNINGS = Duration.ofMinutes(10);

  /** What is configured. */
  record Settings(NetworkProperties network, L1Properties l1, PublishingProperties publishing) {}

  /** What is kept. */
  record Stores(
      SlotStore slots,
      SettlementStore settlement,
      PublishedSuperblocks published,
      Announcements announcements,
      Runnable open) {}

  /** What it works with. */
  record Outside(TopicClients topics, L1Client l1, News news, ServiceStop serviceStop) {}

  private final Settings settings;
  private final Stores stores;
  private final Outside outside;
  private final SuperblockObserver observer;
  private final List<AutoCloseable> open = new ArrayList<>();

  SuperblockWork(Settings settings, Stores stores, Outside outside, SuperblockObserver observer) {
    this.settings = settings;
    this.stores = stores;
    this.outside = outside;
    this.observer = observer;
  }

  @Override
  public synchronized void start() {
    try {
      stores.open().run();
      var notifier = new ChangeNotifier(outside.news());
      var watched = new SuperblockObservers(List.of(observer, notifier));
      var driver = driver(watched);
      notifier.announcing(opened(announcing()));
      notifier.settling(
          opened(
              PollingLoop.start(
                  "settlement",
                  settings.publishing().poll(),
                  () -> {
                    // What L1 holds is compared with all that the log says, not with half of it.
                    if (notifier.hasCaughtUp()) driver.look();
                  },
                  driver::away,
                  outside.serviceStop())));
      opened(pruning());
      follow(watched, notifier);
    } catch (RuntimeException e) {
      stop();
      if (Outage.is(e)) throw new UnavailableException("not ready to start: " + Reason.of(e), e);
      throw e;
    }
  }

  @Override
  public synchronized void stop() {
    for (var resource : open.reversed()) close(resource);
    open.clear();
  }

  private PollingLoop announcing() {
    var topic = opened(outside.topics().writer("superblocks"));
    var announcer = new Announcer(stores.announcements(), topic);
    return PollingLoop.start(
        "announcer", settings.publishing().poll(), announcer::tell, _ -> {}, outside.serviceStop());
  }

  private PollingLoop pruning() {
    return PollingLoop.start(
        "pruning",
        BETWEEN_PRUNINGS,
        () -> stores.settlement().prune(settings.publishing().retention()).block(),
        _ -> {},
        outside.serviceStop());
  }

  private SettlementDriver driver(SuperblockObserver watched) {
    var publisher = settings.publishing().publisher();
    var contract = settings.l1().settlementAddress();
    var chain = outside.l1().call(Web3j::ethChainId).blockOptional().orElseThrow();
    var reader =
        new SettlementReader(outside.l1(), contract, settings.l1().logRange(), publisher.address());
    var writer =
        new SettlementWriter(
            outside.l1(),
            new ChainId(Numeric.decodeQuantity(chain).longValueExact()),
            contract,
            publisher);
    var sender = new LaneSender(stores.settlement(), writer, settings.publishing().gas(), watched);
    var audit = new Audit(stores.published(), reader, watched);
    return new SettlementDriver(
        new SettlementDriver.Outside(stores.settlement(), reader, sender, audit, watched),
        new PublishingLane(settings.publishing().lane()));
  }

  private void follow(SuperblockObserver watched, ChangeNotifier notifier) {
    var resume = stores.slots().resume().blockOptional().orElseThrow();
    var from = resume.orElse(SlotPlace.BEGINNING);
    var settled =
        resume.isPresent()
            ? Optional.<SettledState>empty()
            : Optional.of(settings.network().genesisState());
    var follower = new SlotFollower(from, settled, stores.slots(), watched, notifier::caughtUp);
    opened(outside.topics().readSlots("slots", from, follower));
  }

  private <T extends AutoCloseable> T opened(T resource) {
    open.add(resource);
    return resource;
  }

  private static void close(AutoCloseable resource) {
    try {
      resource.close();
    } catch (Exception e) {
      throw new IllegalStateException("could not close " + resource, e);
    }
  }
}
