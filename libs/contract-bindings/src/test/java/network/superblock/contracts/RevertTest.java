package network.superblock.contracts;

import static network.superblock.contracts.TestValues.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import org.junit.jupiter.api.Test;

/** Reading what strangers write: return data and inputs. */
class RevertTest {

  private static final ChainId A = new ChainId(77777);
  private static final ChainId B = new ChainId(88888);
  private static final Address APP = Address.fromHex("11".repeat(20));
  private static final Address PEER_APP = Address.fromHex("22".repeat(20));
  private static final MailboxHeader HEADER =
      new MailboxHeader(B, A, PEER_APP, APP, AbiWord.of(42), text("PONG"));

  @Test
  void theTextOfHostileDataIsShortAndHasNoControlCharacters() {
    assertThat(Revert.of(encoded("Error(string)", "\u001b[2J\n".repeat(100_000))).text())
        .startsWith("?[2J?")
        .hasSize(256);
    assertThat(Revert.of(Bytes.of(new byte[1 << 20])).text()).hasSizeLessThan(100).endsWith("...");
  }

  @Test
  void readsPermit2sErrors() {
    assertThat(Revert.of(Bytes.fromHex("815e1d64")).text()).startsWith("InvalidSigner");
    assertThat(Revert.of(Bytes.fromHex("4be6321b")).text()).startsWith("InvalidSignatureLength");
  }

  @Test
  void readsSoliditysOwnErrors() {
    assertThat(Revert.of(encoded("Error(string)", "no luck")))
        .isEqualTo(new Revert.Reason("no luck"));
    var panic = Revert.of(encoded("Panic(uint256)", BigInteger.valueOf(0x11)));
    assertThat(panic).isEqualTo(new Revert.Panic(BigInteger.valueOf(0x11)));
    assertThat(panic.text()).isEqualTo("panic 0x11");
  }

  @Test
  void keepsWhatItDoesNotKnow() {
    assertThat(Revert.of(Bytes.EMPTY).text()).isEqualTo("reverted without a reason");
    assertThat(Revert.of(Bytes.fromHex("deadbeef00")).text())
        .isEqualTo("reverted with 0xdeadbeef00");
  }

  @Test
  void doesNotCallAMessageMissingThatNoChainCouldSend() {
    var error = messageNotFound(BigInteger.TWO.pow(255));

    assertThat(Revert.of(error))
        .isInstanceOfSatisfying(
            Revert.Custom.class,
            custom -> {
              assertThat(custom.name()).isEqualTo("MessageNotFound");
              assertThat(custom.arguments())
                  .contains(
                      new Revert.Argument("chainMessageSender", BigInteger.TWO.pow(255).toString()),
                      new Revert.Argument("label", "0x504f4e47"));
            });
    assertThat(Revert.of(messageNotFound(BigInteger.ZERO))).isInstanceOf(Revert.Custom.class);
    assertThat(Revert.of(messageNotFound(BigInteger.valueOf(88888))))
        .isEqualTo(new Revert.MessageNotFound(HEADER));
  }

  @Test
  void showsALabelAsTheWordItIsOrElseAsBytes() {
    assertThat(new Revert.MessageNotFound(HEADER).text()).endsWith("label PONG");
    var binary = new MailboxHeader(B, A, PEER_APP, APP, AbiWord.of(42), Bytes.of((byte) 0xff));
    assertThat(new Revert.MessageNotFound(binary).text()).endsWith("label 0xff");
  }

  @Test
  void survivesTruncatedErrors() {
    var error = messageNotFound(BigInteger.valueOf(88888));
    for (var size = 0; size < error.size(); size++) {
      assertThat(Revert.of(error.slice(0, size))).isInstanceOf(Revert.Unknown.class);
    }
  }

  @Test
  void readsWhatACallWritesToTheMailbox() {
    var outgoing = new MailboxHeader(A, B, APP, PEER_APP, AbiWord.of(7), Bytes.of((byte) 0xff));
    var message = new MailboxMessage(outgoing, text("data"));

    assertThat(new MailboxView(A, APP).writtenBy(TestCalls.write(message), APP)).contains(message);
    assertThat(new MailboxView(A, APP).writtenBy(TestCalls.read(HEADER).input(), APP)).isEmpty();
  }

  @Test
  void survivesEveryInput() {
    var starts =
        List.of(
            TestCalls.write(new MailboxMessage(HEADER, text("data"))),
            TestCalls.read(HEADER).input(),
            messageNotFound(BigInteger.valueOf(88888)),
            encoded("Error(string)", "no luck"));
    var random = new Random(1);
    for (var i = 0; i < 20_000; i++) {
      var mutated = starts.get(i % starts.size()).toArray();
      for (var changes = random.nextInt(4); changes >= 0; changes--) {
        mutated[random.nextInt(mutated.length)] = (byte) random.nextInt();
      }
      var input = Bytes.of(mutated).slice(0, random.nextInt(mutated.length + 1));
      assertThat(Revert.of(input).text()).isNotNull();
      assertThat(new MailboxView(A, APP).writtenBy(input, APP)).isNotNull();
    }
  }

  @Test
  void refusesAResponseFromWhereNoContractIs() {
    assertThatThrownBy(() -> MailboxContract.coordinator().read(Bytes.EMPTY))
        .isInstanceOf(AbiMismatchException.class);
    assertThatThrownBy(() -> RegistryContract.rollups().read(Bytes.EMPTY))
        .isInstanceOf(AbiMismatchException.class);
  }

  private static Bytes messageNotFound(BigInteger source) {
    return encoded(
        "MessageNotFound(uint256,uint256,address,address,uint256,bytes,bytes)",
        source,
        A,
        PEER_APP,
        APP,
        AbiWord.of(42),
        text("PONG"),
        Bytes.EMPTY);
  }

  private static Bytes encoded(String signature, Object... arguments) {
    return Abi.selector(signature).concat(Abi.encode(arguments));
  }
}
