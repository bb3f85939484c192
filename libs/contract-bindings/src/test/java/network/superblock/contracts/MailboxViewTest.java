package network.superblock.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import network.superblock.contracts.MailboxView.MissingRead;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import org.junit.jupiter.api.Test;

/** Reads {@code MessageNotFound}, whose data any contract can forge. */
class MailboxViewTest {

  private static final ChainId HERE = new ChainId(77777);
  private static final ChainId THERE = new ChainId(88888);
  private static final Address APP = address("bb");
  private static final Address PEER = address("cc");

  private final MailboxView view = new MailboxView(HERE, address("aa"));

  @Test
  void aMissingMessageNamesTheWritesBeforeItInOrder() {
    var error = notFound(write("1").concat(write("2")));

    assertThat(view.missingReadIn(error))
        .contains(new MissingRead(awaited(), List.of(message("1"), message("2"))));
  }

  @Test
  void aListOfWritesThatIsCutOffIsNoMissingMessage() {
    var write = write("1");
    for (var size = 1; size < write.size() - AbiWord.SIZE; size++) {
      assertThat(view.missingReadIn(notFound(write.slice(0, size)))).isEmpty();
    }
  }

  @Test
  void noForgeryThrows() {
    var random = new Random(1);
    for (var i = 0; i < 5_000; i++) {
      var forged = notFound(write("1").concat(write("2"))).toArray();
      forged[random.nextInt(forged.length)] = (byte) random.nextInt();

      assertThatCode(() -> view.missingReadIn(Bytes.of(forged))).doesNotThrowAnyException();
    }
  }

  private static Bytes write(String data) {
    var input = TestCalls.write(message(data));
    var padding = Bytes.of(new byte[Math.floorMod(-input.size(), AbiWord.SIZE)]);
    return Abi.encode(APP, BigInteger.valueOf(input.size())).concat(input).concat(padding);
  }

  private static Bytes notFound(Bytes writes) {
    return Abi.selector("MessageNotFound(uint256,uint256,address,address,uint256,bytes,bytes)")
        .concat(Abi.encode(THERE, HERE, PEER, APP, Hash32.ZERO, awaited().label(), writes));
  }

  private static MailboxMessage message(String data) {
    return new MailboxMessage(
        new MailboxHeader(HERE, THERE, APP, PEER, Hash32.ZERO, Bytes.of((byte) 'x')),
        Bytes.of(data.getBytes(java.nio.charset.StandardCharsets.UTF_8)));
  }

  private static MailboxHeader awaited() {
    return new MailboxHeader(THERE, HERE, PEER, APP, Hash32.ZERO, Bytes.of((byte) 'y'));
  }

  private static Address address(String octet) {
    return Address.fromHex(octet.repeat(20));
  }
}
