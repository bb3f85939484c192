package network.superblock.libp2p.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VarintTest {

  @ParameterizedTest
  @CsvSource({
    "0, 00",
    "127, 7f",
    "128, 8001",
    "300, ac02",
    "16384, 808001",
    "9223372036854775807, ffffffffffffffff7f"
  })
  void writesAndReadsTheShortestForm(long value, String hex) {
    assertThat(TestBytes.hex(ByteString.copyFrom(TestBytes.varint(value)))).isEqualTo(hex);

    var buffer = Unpooled.buffer();
    Varint.write(buffer, value);
    assertThat(Varint.read(buffer)).isEqualTo(value);
    assertThat(buffer.isReadable()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"8000", "ff8000", "80808080808080808001", "ffffffffffffffffff01"})
  void refusesLongerForms(String hex) {
    var in = Unpooled.wrappedBuffer(ByteString.fromHex(hex).toByteArray());
    assertThatThrownBy(() -> Varint.read(in)).isInstanceOf(ProtocolViolation.class);
  }

  @Test
  void waitsForTheLastByte() {
    var in = Unpooled.buffer().writeByte(0x80);
    assertThat(Varint.read(in)).isEqualTo(Varint.INCOMPLETE);
    in.writeByte(1);
    assertThat(Varint.read(in)).isEqualTo(128);
  }

  @Test
  void refusesALengthBeforeItIsAllocated() {
    var in = Unpooled.wrappedBuffer(TestBytes.varint(1L << 40));
    assertThatThrownBy(() -> Varint.readLength(in, 1024)).isInstanceOf(ProtocolViolation.class);
  }

  @Test
  void survivesAnyBytes() {
    Mutations.fuzz(
        bytes -> Varint.read(Unpooled.wrappedBuffer(bytes)),
        TestBytes.varint(300),
        TestBytes.varint(Long.MAX_VALUE));
  }
}
