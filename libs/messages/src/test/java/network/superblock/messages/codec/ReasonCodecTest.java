package network.superblock.messages.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.vote.VoteRefusal;
import org.junit.jupiter.api.Test;

class ReasonCodecTest {

  private static final Bytes HUGE = Bytes.of(new byte[1 << 20]);
  private static final VoteRefusal LARGEST =
      new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "x".repeat(1 << 20))
          .withTransaction(63, HUGE)
          .withRevertData(HUGE)
          .withMissingMessage(Samples.circMessage().header().withLabel(HUGE))
          .withMissingTip(new Wei(BigInteger.TWO.pow(256).subtract(BigInteger.ONE)));

  @Test
  void theLargestRefusalIsSmallAndComesBackWithEveryField() {
    var wire = ReasonCodec.toWire(LARGEST);

    assertThat(wire.getSerializedSize()).isLessThan(2048);
    assertThat(ReasonCodec.fromWire(true, wire)).isEqualTo(LARGEST);
  }

  @Test
  void refusesFieldsThatAnHonestSequencerCannotSend() {
    var wire = ReasonCodec.toWire(LARGEST);
    var message = wire.getMissingMessage().toBuilder();
    for (var hostile :
        List.of(
            wire.toBuilder().setRevertData(ones(1025)),
            wire.toBuilder().setMissingTip(ones(33)),
            wire.toBuilder().setMissingTip(ByteString.fromHex("0001")),
            wire.toBuilder().setMissingMessage(message.setLabel(ones(257))),
            wire.toBuilder().setTransaction(wire.getTransaction().toBuilder().setIndex(-1)))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> ReasonCodec.fromWire(true, hostile.build()));
    }
  }

  @Test
  void aSequencerCannotPutLineBreaksOrTerminalCommandsIntoOurLogs() {
    var wire = ReasonCodec.toWire(LARGEST).toBuilder().setDetail("a\n\u001b[2J\u202e\0b").build();

    assertThat(ReasonCodec.fromWire(true, wire).detail()).isEqualTo("a??[2J??b");
  }

  private static ByteString ones(int size) {
    return ByteString.fromHex("01".repeat(size));
  }
}
