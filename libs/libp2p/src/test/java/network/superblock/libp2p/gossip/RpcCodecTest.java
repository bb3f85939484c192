package network.superblock.libp2p.gossip;

import static network.superblock.libp2p.gossip.RouterScenario.control;
import static network.superblock.libp2p.gossip.RouterScenario.pruneFor;
import static network.superblock.libp2p.gossip.RouterScenario.rpcOf;
import static network.superblock.libp2p.gossip.RouterScenario.subscription;
import static network.superblock.libp2p.gossip.RouterScenario.unsigned;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.List;
import network.superblock.libp2p.proto.Rpc;
import network.superblock.libp2p.wire.Mutations;
import network.superblock.libp2p.wire.ProtocolViolation;
import network.superblock.libp2p.wire.TestBytes;
import org.junit.jupiter.api.Test;

class RpcCodecTest {

  private static final ByteString ID = ByteString.fromHex("00ff80");

  private static final Rpc FULL =
      control(
              it -> {
                it.addIHaveBuilder().setTopic("a").addIds(ID);
                it.addIWantBuilder().addIds(ID);
                it.addGraftBuilder().setTopic("a");
                it.addPrune(pruneFor(60)).addIDontWantBuilder().addIds(ID);
              })
          .toBuilder()
          .mergeFrom(subscription(true))
          .addPublish(RouterScenario.messageOf(1, 1))
          .build();

  @Test
  void readsWhatItWrites() {
    assertThat(RpcCodec.decode(FULL.toByteString())).isEqualTo(FULL);
  }

  @Test
  void writesTheSpecifiedFieldNumbers() {
    assertThat(TestBytes.hex(subscription(true).toByteString()))
        .isEqualTo("0a05" + "0801" + "120174");
    assertThat(TestBytes.hex(rpcOf(unsigned("t", ByteString.fromHex("ff"))).toByteString()))
        .isEqualTo("1206" + "1201ff" + "220174");
  }

  @Test
  void ignoresFieldsOfLaterVersions() {
    var extended = FULL.toByteString().concat(ByteString.fromHex("520101" + "5801"));
    assertThat(RpcCodec.decode(extended)).isEqualTo(FULL);
  }

  @Test
  void refusesMoreElementsThanAnyHonestPeerSends() {
    var ids = Collections.nCopies(10_001, ID);
    var flood = control(it -> it.addIWantBuilder().addAllIds(ids)).toByteString();
    assertThatThrownBy(() -> RpcCodec.decode(flood)).isInstanceOf(ProtocolViolation.class);
  }

  @Test
  void survivesAnyBytes() {
    Mutations.fuzz(
        bytes -> RpcCodec.decode(ByteString.copyFrom(bytes)), FULL.toByteString().toByteArray());
  }

  @Test
  void refusesLongTopicsAndIdsAndAMessageWithoutATopic() {
    var text = "x".repeat(257);
    var longId = control(it -> it.addIWantBuilder().addIds(ByteString.copyFromUtf8(text)));
    for (var encoded :
        List.of(
            longId.toByteString(),
            rpcOf(unsigned(text, ID)).toByteString(),
            ByteString.fromHex("1200"))) {
      assertThatThrownBy(() -> RpcCodec.decode(encoded)).isInstanceOf(ProtocolViolation.class);
    }
  }
}
