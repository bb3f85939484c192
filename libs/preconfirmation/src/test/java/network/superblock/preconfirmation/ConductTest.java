package network.superblock.preconfirmation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Instant;
import network.superblock.libp2p.gossip.api.GossipConfig;
import network.superblock.libp2p.gossip.api.SignaturePolicy;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.api.PeerReputation;
import org.junit.jupiter.api.Test;

/** Tests the gossip profile and the app score. */
class ConductTest {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private final PeerId peer = Identity.generate().peerId();
  private final PeerReputation conduct = new PeerReputation();

  @Test
  void speaksTheNetworksProfile() {
    var profile = GossipConfig.DEFAULT;
    assertThat(profile.signatures()).isEqualTo(SignaturePolicy.STRICT_SIGN);
  }

  @Test
  void losesAtMostFourInTenSeconds() {
    for (var i = 0; i < 10; i++) {
      conduct.failed(peer, START);
    }
    assertThat(conduct.scoreOf(peer, START)).isEqualTo(-4);
    assertThat(conduct.isAvoided(peer, START)).isTrue();
    conduct.failed(peer, START.plusSeconds(10));
    assertThat(conduct.scoreOf(peer, START.plusSeconds(10))).isCloseTo(-4.6, within(1e-9));
  }

  @Test
  void earnsLittleAndFades() {
    for (var i = 0; i < 1000; i++) {
      conduct.accepted(peer, START);
    }
    assertThat(conduct.scoreOf(peer, START)).isEqualTo(10);
    assertThat(conduct.scoreOf(peer, START.plusSeconds(10))).isCloseTo(9, within(1e-9));
  }

  @Test
  void bansWhoStaysBadForHalfAMinute() {
    for (var second = 0; second < 60; second += 10) {
      assertThat(conduct.toBan(START.plusSeconds(second))).isEmpty();
      for (var i = 0; i < 5; i++) {
        conduct.failed(peer, START.plusSeconds(second));
      }
      if (second == 30) {
        break;
      }
    }
    assertThat(conduct.toBan(START.plusSeconds(31))).isEmpty();
    assertThat(conduct.toBan(START.plusSeconds(45))).containsExactly(peer);
    assertThat(conduct.toBan(START.plusSeconds(45))).as("once").isEmpty();
    assertThat(conduct.scoreOf(peer, START.plusSeconds(45))).as("a clean slate").isZero();
  }
}
