package network.superblock.preconfirmation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.time.Duration;
import network.superblock.ethereum.ChainId;
import network.superblock.preconfirmation.api.MessageId;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkException;
import org.junit.jupiter.api.Test;

/** Tests topics, protocols, framing and their settings. */
class ProtocolsTest {

  private static final SdkConfig CONFIG = SdkConfig.forChain(new ChainId(167000), Samples.SLASHER);

  @Test
  void namesFollowFromTheChain() {
    var protocols = CONFIG.protocols();
    assertThat(protocols.commitmentTopic()).isEqualTo("/taiko/167000/0/preconfirmationCommitments");
    assertThat(protocols.txListTopic()).isEqualTo("/taiko/167000/0/rawTxLists");
    assertThat(protocols.head().name()).isEqualTo("/taiko/167000/preconf/1/get_head");
    assertThat(protocols.commitments().name())
        .isEqualTo("/taiko/167000/preconf/1/get_commitments_by_number");
    assertThat(protocols.txList().name()).isEqualTo("/taiko/167000/preconf/1/get_raw_txlist");
    assertThat(protocols.commitments().maxRequest()).isEqualTo(512);
    assertThat(protocols.commitments().maxResponse()).isEqualTo(1 << 20);
    assertThat(protocols.txList().maxResponse()).isEqualTo((2 << 20) + 4096);
    assertThat(protocols.head().timeout()).isEqualTo(Duration.ofSeconds(10));
    assertThat(protocols.head().rate()).isEqualTo(8);
  }

  @Test
  void defaultsAreTheNetworks() {
    assertThat(CONFIG.maxCommitmentsPerPage()).isEqualTo(256);
    assertThat(CONFIG.rules().executorSlotGrace()).isEqualTo(Duration.ofSeconds(1));
    assertThat(CONFIG.rules().gossipsubValidationSoftFail()).isFalse();
    assertThat(CONFIG.outboundRate().asked()).isEqualTo(6);
    assertThat(CONFIG.metrics()).isTrue();
    assertThat(CONFIG.storage()).isEqualTo(SdkConfig.StorageKind.MEMORY);
  }

  @Test
  void wrongSettingsAreRefused() {
    assertThatThrownBy(() -> TestNode.config(it -> it.maxCommitmentsPerPage = 257))
        .isInstanceOf(SdkException.Config.class);
    assertThatThrownBy(() -> new SdkConfig.Channels(0, 1)).isInstanceOf(SdkException.Config.class);
    assertThatThrownBy(
            () -> new SdkConfig.Caches(1, 1, 1, 1, Duration.ofSeconds(1), Duration.ofSeconds(1)))
        .isInstanceOf(SdkException.Config.class);
    assertThatThrownBy(() -> new SdkConfig.Rules(false, Duration.ofSeconds(-1), false))
        .isInstanceOf(SdkException.Config.class);
  }

  @Test
  void ourMessageIdsAreBoundToTheirTopic() {
    var data = ByteString.copyFromUtf8("data");
    assertThat(MessageId.of("a", data))
        .isEqualTo(MessageId.of("a", ByteString.copyFromUtf8("data")));
    assertThat(MessageId.of("a", data)).isNotEqualTo(MessageId.of("b", data));
  }
}
