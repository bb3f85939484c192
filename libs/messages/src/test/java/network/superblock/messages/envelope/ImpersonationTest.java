package network.superblock.messages.envelope;

import static network.superblock.messages.envelope.EnvelopeSigner.NO_TERM;
import static network.superblock.messages.envelope.Network.KEY_A;
import static network.superblock.messages.envelope.Network.KEY_B;
import static network.superblock.messages.envelope.Network.NETWORK;
import static network.superblock.messages.envelope.Network.ROTATED_KEY_A;
import static network.superblock.messages.envelope.Network.SEQUENCER_A;
import static network.superblock.messages.envelope.Network.SEQUENCER_B;
import static network.superblock.messages.envelope.Network.SLOT_KEY;
import static network.superblock.messages.envelope.Network.SLOT_SERVICE;
import static network.superblock.messages.envelope.Network.TERM;
import static network.superblock.messages.envelope.Network.VERIFIER;
import static network.superblock.messages.envelope.Network.assertRefused;
import static network.superblock.messages.envelope.Network.forged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.MessageType;
import network.superblock.messages.RecordKey;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.messages.codec.Samples;
import network.superblock.messages.envelope.Verification.Fault;
import network.superblock.messages.envelope.Verification.Verified;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nobody speaks for another, even one who holds a good key. */
class ImpersonationTest {

  private final EnvelopeSigner sequencerA = new EnvelopeSigner(NETWORK, SEQUENCER_A, KEY_A);
  private final EnvelopeSigner slotService = new EnvelopeSigner(NETWORK, SLOT_SERVICE, SLOT_KEY);
  private final ProtocolMessage vote = Samples.named("vote-commit");

  @ParameterizedTest
  @ValueSource(
      strings = {"vote-commit", "vote_withdrawn", "l2_block", "l2_block_request", "preconf_txlist"})
  void refusesASequencerThatSpeaksForAnotherChain(String name) {
    var message = Samples.named(name);
    var topic =
        Stream.of(Topic.values())
            .filter(each -> each.admits(Role.SEQUENCER, MessageType.of(message)))
            .findFirst()
            .orElseThrow();
    var signerB = new EnvelopeSigner(NETWORK, SEQUENCER_B, KEY_B);

    assertThatThrownBy(() -> signerB.sign(topic, message)).hasMessageContaining("speaks for chain");
    assertRefused(forged(topic, NO_TERM, SEQUENCER_B, KEY_B, message), Fault.IMPERSONATION);
  }

  @Test
  void refusesAClaimForAnotherReplicaOrTerm() {
    for (var claim :
        List.of(new LeaderClaim(TERM, "slot-2"), new LeaderClaim(TERM.next(), "slot-1"))) {
      assertThatThrownBy(() -> slotService.sign(Topic.SLOT, TERM, claim))
          .hasMessageContaining("claims term");
      assertRefused(forged(Topic.SLOT, TERM, SLOT_SERVICE, SLOT_KEY, claim), Fault.IMPERSONATION);
    }
  }

  @Test
  void refusesAnUnknownKeyAndAnUnknownSender() {
    var stranger = new EnvelopeSigner(NETWORK, SEQUENCER_A, KEY_B);
    assertRefused(stranger.sign(Topic.VOTE, vote), Fault.UNKNOWN_KEY);
    var nobody = new Sender.Sequencer(new ChainId(99999));
    assertRefused(
        sequencerA.sign(Topic.VOTE, vote).with(EnvelopeHeader.SENDER, nobody.id()),
        Fault.UNKNOWN_KEY);
  }

  @Test
  void believesEitherKeyWhileOneIsRotated() {
    var signed = (Vote) vote;
    var unsigned = signed.with(((Ballot.Commit) signed.ballot()).signed(Bytes.EMPTY));
    var rotated =
        new EnvelopeSigner(NETWORK, SEQUENCER_A, ROTATED_KEY_A).sign(Topic.VOTE, unsigned);
    assertThat(VERIFIER.verify(rotated)).isInstanceOf(Verified.class);
    assertThat(VERIFIER.verify(sequencerA.sign(Topic.VOTE, unsigned))).isInstanceOf(Verified.class);
  }

  @Test
  void refusesSignedGarbageAndAValueOfAnotherTypeOrSender() {
    var key = RecordKey.of(Samples.A);
    assertRefused(signedByA(key, Bytes.fromHex("ffff")), Fault.MALFORMED);
    var withdrawal = MessageCodec.encode(SEQUENCER_A, Samples.named("vote_withdrawn"));
    assertRefused(signedByA(key, withdrawal), Fault.HEADER_MISMATCH);
    var fromB = MessageCodec.encode(SEQUENCER_B, vote);
    assertRefused(signedByA(key, fromB), Fault.HEADER_MISMATCH);
  }

  /**
   * A sender that signs a wrong key itself puts a record into a partition where it does not belong.
   */
  @Test
  void refusesARecordKeyThatIsNotTheMessagesOwn() {
    assertRefused(
        signedByA(RecordKey.of(Samples.B), MessageCodec.encode(SEQUENCER_A, vote)),
        Fault.WRONG_RECORD_KEY);
  }

  private static SignedRecord signedByA(Bytes key, Bytes value) {
    return forged(Topic.VOTE, NO_TERM, key, SEQUENCER_A, KEY_A, MessageType.VOTE, value);
  }
}
