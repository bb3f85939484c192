package network.superblock.preconfirmation;

import static network.superblock.preconfirmation.Samples.chain;
import static network.superblock.preconfirmation.Samples.signed;
import static network.superblock.preconfirmation.Samples.vectorOne;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import network.superblock.ethereum.Hash32;
import network.superblock.libp2p.wire.Mutations;
import network.superblock.libp2p.wire.ProtocolViolation;
import network.superblock.libp2p.wire.TestBytes;
import network.superblock.preconfirmation.ssz.CommitmentsPage;
import network.superblock.preconfirmation.ssz.CommitmentsRequest;
import network.superblock.preconfirmation.ssz.HeadRequest;
import network.superblock.preconfirmation.ssz.MalformedSszException;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.Preconfirmation;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.TxListRequest;
import network.superblock.preconfirmation.ssz.UInt256;
import org.junit.jupiter.api.Test;

/** Tests the SSZ containers. */
class ContainersTest {

  private static final String V4 =
      "a87442ba90c6ae27caefcd5c53358cbf291611e0ecf91d95dd246deaf5e491fe";

  @Test
  void putsEveryFieldWhereTheSpecificationSays() {
    var bytes = vectorOne().encode();
    assertThat(bytes.size()).isEqualTo(297);
    assertThat(bytes.byteAt(0)).isZero();
    assertThat(bytes.byteAt(1)).isEqualTo((byte) 1);
    assertThat(bytes.byteAt(33)).isEqualTo((byte) 2);
    assertThat(bytes.byteAt(65)).isEqualTo((byte) 3);
    assertThat(bytes.byteAt(117)).isEqualTo((byte) 4);
    assertThat(TestBytes.hex(bytes.substring(149, 181))).isEqualTo("01".repeat(32));
    assertThat(TestBytes.hex(bytes.substring(181, 213))).isEqualTo("02".repeat(32));
    assertThat(bytes.byteAt(213)).isEqualTo((byte) 5);
    assertThat(TestBytes.hex(bytes.substring(245, 265))).isEqualTo("03".repeat(20));
    assertThat(bytes.byteAt(265)).isEqualTo((byte) 6);
    var signed = signed(vectorOne(), Samples.KEY).encode();
    assertThat(signed.size()).isEqualTo(382);
    assertThat(TestBytes.hex(signed.substring(297, 317))).isEqualTo("09".repeat(20));
  }

  @Test
  void readsBackWhatItWrote() {
    var signed = signed(vectorOne(), Samples.KEY);
    assertThat(SignedCommitment.decode(signed.encode())).isEqualTo(signed);
    assertThat(Preconfirmation.decode(vectorOne().encode())).isEqualTo(vectorOne());
    var head = new PreconfHead(UInt256.of(Long.MAX_VALUE), UInt256.of(3));
    assertThat(PreconfHead.decode(head.encode())).isEqualTo(head);
    var page = new CommitmentsPage(chain(3));
    assertThat(CommitmentsPage.decode(page.encode())).isEqualTo(page);
  }

  @Test
  void writesTheGoldenBytesOfRequestsAndResponses() {
    assertThat(TestBytes.hex(new HeadRequest().encode())).isEqualTo("04000000");
    assertThat(HeadRequest.decode(ByteString.EMPTY)).isEqualTo(new HeadRequest());
    assertThat(TestBytes.hex(new CommitmentsRequest(UInt256.of(1), 5).encode()))
        .isEqualTo("01" + "00".repeat(31) + "05000000");
    assertThat(TestBytes.hex(new CommitmentsPage(List.of()).encode())).isEqualTo("04000000");
    assertThat(new CommitmentsPage(chain(1)).encode().size()).isEqualTo(386);
    var list = new byte[100];
    Arrays.fill(list, (byte) 0xab);
    var raw = RawTxList.of(ByteString.copyFrom(list));
    assertThat(raw.hash().bytes().toHex()).isEqualTo(V4);
    assertThat(TestBytes.hex(raw.encode().substring(32, 36))).isEqualTo("24000000");
    assertThat(raw.matches()).isTrue();
    assertThat(TestBytes.hex(RawTxList.notFound(raw.hash()).encode())).isEqualTo(V4 + "24000000");
    assertThat(TestBytes.hex(new TxListRequest(Hash32.fromHex(V4)).encode())).isEqualTo(V4);
  }

  @Test
  void refusesTrailingAndMissingBytesWrongOffsetsAndOtherBools() {
    var signed = signed(vectorOne(), Samples.KEY).encode();
    refuses(SignedCommitment::decode, signed.concat(ByteString.copyFrom(new byte[1])));
    refuses(SignedCommitment::decode, signed.substring(0, 381));
    var bool = signed.toByteArray();
    bool[0] = 2;
    refuses(SignedCommitment::decode, ByteString.copyFrom(bool));
    refuses(RawTxList::decode, ByteString.fromHex(V4 + "25000000" + "00"));
    refuses(RawTxList::decode, ByteString.fromHex(V4 + "240000"));
    refuses(CommitmentsPage::decode, ByteString.fromHex("05000000" + "00"));
    refuses(CommitmentsPage::decode, ByteString.fromHex("04000000").concat(signed.substring(0, 9)));
    refuses(HeadRequest::decode, ByteString.fromHex("05000000"));
    refuses(PreconfHead::decode, ByteString.copyFrom(new byte[65]));
    refuses(CommitmentsRequest::decode, ByteString.copyFrom(new byte[35]));
    refuses(TxListRequest::decode, ByteString.copyFrom(new byte[33]));
    refuses(CommitmentsPage::decode, ByteString.fromHex("04000000").concat(many(257)));
  }

  @Test
  void everyInputIsRefusedOrHasExactlyThatEncoding() {
    fuzz(
        SignedCommitment::decode,
        SignedCommitment::encode,
        signed(vectorOne(), Samples.KEY).encode());
    fuzz(Preconfirmation::decode, Preconfirmation::encode, vectorOne().encode());
    fuzz(CommitmentsPage::decode, CommitmentsPage::encode, new CommitmentsPage(chain(2)).encode());
    fuzz(RawTxList::decode, RawTxList::encode, Samples.txList(1).encode());
    fuzz(PreconfHead::decode, PreconfHead::encode, PreconfHead.of(vectorOne()).encode());
    fuzz(CommitmentsRequest::decode, CommitmentsRequest::encode, ByteString.copyFrom(new byte[36]));
    fuzz(TxListRequest::decode, TxListRequest::encode, ByteString.copyFrom(new byte[32]));
    // No bytes at all are a head request too, which is always written with four.
    fuzz(
        bytes -> bytes.isEmpty() ? ByteString.EMPTY : HeadRequest.decode(bytes).encode(),
        Function.identity(),
        new HeadRequest().encode());
  }

  private static <T> void fuzz(
      Function<ByteString, T> decode, Function<T, ByteString> encode, ByteString seed) {
    var read = new AtomicInteger();
    Mutations.fuzz(
        input -> {
          try {
            assertThat(encode.apply(decode.apply(ByteString.copyFrom(input))))
                .isEqualTo(ByteString.copyFrom(input));
            read.incrementAndGet();
          } catch (MalformedSszException e) {
            throw new ProtocolViolation(String.valueOf(e.getMessage()));
          }
        },
        seed.toByteArray());
    assertThat(read).hasPositiveValue();
  }

  private static ByteString many(int count) {
    var one = signed(vectorOne(), Samples.KEY).encode();
    var all = new ByteString[count];
    Arrays.fill(all, one);
    return ByteString.copyFrom(List.of(all));
  }

  private static void refuses(Function<ByteString, ?> decode, ByteString bytes) {
    assertThatThrownBy(() -> decode.apply(bytes)).isInstanceOf(MalformedSszException.class);
  }
}
