package network.superblock.xtqueue.l1;

import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import network.superblock.clients.jsonrpc.JsonRpcThreads;
import network.superblock.clients.l1.BlockPoller;
import network.superblock.clients.l1.L1Client;
import network.superblock.clients.l1.L1Properties;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.queue.XtTraffic;
import network.superblock.service.lifecycle.Failures;
import network.superblock.xtqueue.LeavingRollups;
import network.superblock.xtqueue.XtHaltSwitch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Polls the registry's switch that halts all xTs, and its deactivated rollups. The switch is on L1
 * so that an operator can set it while any part of the publisher is down. During an L1 outage, the
 * last value is kept.
 */
@Component
@ConditionalOnProperty("superblock.l1.url")
final class XtHaltSwitchWatcher implements XtHaltSwitch, LeavingRollups, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(XtHaltSwitchWatcher.class);

  private final BlockPoller head;
  private final Disposable polling;
  private volatile XtTraffic traffic = XtTraffic.NOT_READ_YET;
  private volatile Set<ChainId> leaving = Set.of();
  private volatile long readAt = -1;
  private volatile boolean hasWarned;

  XtHaltSwitchWatcher(L1Client l1, L1Properties properties) {
    // The L1 flag that halts all xTs is for emergencies, so poll it more often than other data.
    var interval = properties.poll().dividedBy(3);
    this.head = BlockPoller.ofLatest(interval);
    this.polling =
        Flux.interval(Duration.ZERO, interval)
            .onBackpressureDrop()
            .concatMap(_ ->
                Mono.fromRunnable(() -> poll(l1, properties)).subscribeOn(JsonRpcThreads.SCHEDULER))
            .subscribe();
  }

  @Override
  public XtTraffic traffic() {
    return traffic;
  }

  @Override
  public Set<ChainId> leaving() {
    return leaving;
  }

  private void poll(L1Client l1, L1Properties properties) {
    try {
      var block = L1Client.ref(head.poll(() -> l1.latestSince(0)));
      // Ignore older blocks, so that a lagging L1 node cannot lift the halt on xTs.
      if (block.number() > readAt) {
        set(l1.read(properties.registry(), RegistryContract.xtsHalted(), block));
        readAt = block.number();
        leaving =
            l1.read(properties.registry(), RegistryContract.rollups(), block).stream()
                .filter(rollup -> !rollup.active())
                .map(RegisteredRollup::chain)
                .collect(Collectors.toUnmodifiableSet());
      }
    } catch (RuntimeException e) {
      report(e);
    }
  }

  /** Warns once if the L1 flag that halts all xTs could not be read since startup. */
  private void report(Throwable failure) {
    if (traffic == XtTraffic.NOT_READ_YET && !hasWarned) {
      log.warn(
          "no xT starts until the registry's halt switch is read: {}", Failures.describe(failure));
    }
    hasWarned = true;
  }

  private void set(boolean halted) {
    if (halted && traffic != XtTraffic.HALTED) {
      log.warn("the registry's owner has halted all xTs");
    }
    if (!halted && traffic == XtTraffic.HALTED) {
      log.info("the registry's owner has lifted the halt");
    }
    traffic = halted ? XtTraffic.HALTED : XtTraffic.OPEN;
  }

  @Override
  public void close() {
    polling.dispose();
  }
}
