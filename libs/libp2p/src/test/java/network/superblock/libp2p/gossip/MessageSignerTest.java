package network.superblock.libp2p.gossip;

import static network.superblock.libp2p.gossip.RouterScenario.unsigned;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import network.superblock.libp2p.gossip.api.SignaturePolicy;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.KeyType;
import network.superblock.libp2p.proto.GossipMessage;
import org.junit.jupiter.api.Test;

class MessageSignerTest {

  private static final ByteString DATA = ByteString.copyFromUtf8("data");

  private final Identity identity =
      new Identity(KeyType.ED25519, ByteString.fromHex("2a".repeat(32)));
  private final MessageSigner signing = new MessageSigner(SignaturePolicy.STRICT_SIGN, identity, 7);
  private final MessageSigner anonymous =
      new MessageSigner(SignaturePolicy.STRICT_NO_SIGN, identity, 7);
  private final GossipMessage signed = signing.author("t", DATA);

  @Test
  void signsWithAuthorAndGrowingNumbersButNoKey() {
    assertThat(signed.getFrom()).isEqualTo(identity.peerId().multihash());
    assertThat(signed.getSequence()).isEqualTo(ByteString.fromHex("0000000000000007"));
    assertThat(signing.author("t", DATA).getSequence())
        .isEqualTo(ByteString.fromHex("0000000000000008"));
    assertThat(signed.hasKey()).isFalse();
    assertThat(signing.accepts(signed)).isTrue();
  }

  @Test
  void acceptsAMessageThatCarriesItsKey() {
    assertThat(signing.accepts(withKey(signed, identity.publicKey().toProtobuf()))).isTrue();
    assertThat(signing.accepts(withKey(signed, Identity.generate().publicKey().toProtobuf())))
        .isFalse();
    assertThat(signing.accepts(withKey(signed, ByteString.fromHex("ff")))).isFalse();
  }

  @Test
  void acceptsSecp256k1Authors() {
    var other = new Identity(KeyType.SECP256K1, ByteString.fromHex("11".repeat(32)));
    var message = new MessageSigner(SignaturePolicy.STRICT_SIGN, other, 1).author("t", DATA);
    assertThat(signing.accepts(message)).isTrue();
  }

  @Test
  void refusesForgeries() {
    var elsewhere = signed.toBuilder().setTopic("u").build();
    assertThat(signing.accepts(elsewhere)).as("another topic").isFalse();
    var impostor = signed.toBuilder().setFrom(Identity.generate().peerId().multihash()).build();
    assertThat(signing.accepts(impostor)).isFalse();
    assertThat(signing.accepts(unsigned("t", DATA))).isFalse();
    assertThat(signing.accepts(signed.toBuilder().setSignature(ByteString.EMPTY).build()))
        .isFalse();
  }

  @Test
  void refusesAnySignatureWhereNoneBelongs() {
    assertThat(anonymous.accepts(anonymous.author("t", DATA))).isTrue();
    assertThat(anonymous.accepts(signed)).isFalse();
    assertThat(anonymous.accepts(withKey(unsigned("t", DATA), ByteString.EMPTY))).isFalse();
  }

  private static GossipMessage withKey(GossipMessage message, ByteString key) {
    return message.toBuilder().setKey(key).build();
  }
}
