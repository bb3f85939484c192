package network.superblock.gateway.settlement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.gateway.settlement.FinalBlocks.FinalityChange;
import network.superblock.libp2p.HostConfig;
import network.superblock.libp2p.peer.Identity;
import network.superblock.preconfirmation.P2pNode;
import network.superblock.preconfirmation.PreconfirmationSdk;
import network.superblock.preconfirmation.SdkMetrics;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.lookahead.FixedLookahead;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.preconfirmation.storage.MemoryStorage;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import network.superblock.preconfirmation.validation.LinkRule;
import network.superblock.service.lifecycle.UnavailableException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class FinalityFollowerTest {

  private static final ChainId CHAIN = new ChainId(77777);
  private static final Address ANYBODY = Address.of(new byte[20]);

  @Test
  void aRollbackThatWasToldInPartIsToldAgain() throws InterruptedException {
    var rolledBack =
        new FinalityChange.RolledBack(new TreeMap<>(Map.of(CHAIN, new BlockNumber(7))));
    try (var host = host();
        var node = node(host);
        var events = node.subscribe()) {
      node.updateHead(ConfirmedTip.at(9)).join();
      assertThatThrownBy(() -> FinalityFollower.apply(node, rolledBack))
          .isInstanceOf(UnavailableException.class);
      assertThat(node.storage().confirmedTip()).contains(ConfirmedTip.at(7));

      FinalityFollower.apply(node, rolledBack);
      var next = events.nextEvent(Duration.ZERO);
      while (!next.equals(Optional.of(new SdkEvent.ReorgNoticed(UInt256.of(8))))) {
        next = Optional.of(events.nextEvent(Duration.ZERO).orElseThrow());
      }
    }
  }

  private static P2pNode host() {
    return P2pNode.start(
        HostConfig.listeningOn("/ip4/127.0.0.1/tcp/0"),
        Identity.generate(),
        InstantSource.fixed(Instant.EPOCH),
        SdkMetrics.NONE,
        Duration.ofMinutes(5));
  }

  private static PreconfirmationSdk node(P2pNode host) {
    var config = SdkConfig.forChain(CHAIN, ANYBODY);
    return new PreconfirmationSdk(
        host,
        config,
        awayAtTheFirstRewind(new MemoryStorage(config.caches())),
        new FixedLookahead(0, 12, List.of(ANYBODY)),
        LinkRule.DEFAULT,
        InstantSource.fixed(Instant.EPOCH),
        SdkMetrics.NONE);
  }

  /** No real database can be stopped between two statements that follow each other. */
  private static PreconfirmationStorage awayAtTheFirstRewind(PreconfirmationStorage storage) {
    var isAway = new AtomicBoolean(true);
    return (PreconfirmationStorage)
        Proxy.newProxyInstance(
            PreconfirmationStorage.class.getClassLoader(),
            new Class<?>[] {PreconfirmationStorage.class},
            (_, method, arguments) -> {
              if (method.getName().equals("rewind") && isAway.getAndSet(false)) {
                throw new SdkException.Storage("away", null);
              }
              return method.invoke(storage, arguments);
            });
  }
}
