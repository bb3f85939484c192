package network.superblock.service.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import network.superblock.embedded.Port;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.messages.envelope.EnvelopeVerifier;
import network.superblock.messages.envelope.Verification;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.testkit.TestSigner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RemoteSignerTest {

  private static final NetworkId NETWORK = new NetworkId("test");
  private static final Hash32 DIGEST = Hash32.of(Keccak256.hash(new byte[] {1}));

  private final SigningKey key = SigningKey.generate(new SecureRandom());
  private final TestSigner outside = new TestSigner(key.exportHex());

  @AfterEach
  void stop() {
    outside.close();
  }

  @Test
  void readersBelieveWhatTheSignerSigned() {
    var sender = new Sender.Publisher(Role.XT_QUEUE_SERVICE, "a");
    var record = new EnvelopeSigner(NETWORK, sender, remote()).sign(Topic.XT, xt());
    var verifier = new EnvelopeVerifier(NETWORK, _ -> Set.of(key.address()));
    assertThat(verifier.verify(record)).isInstanceOf(Verification.Verified.class);
    var others = new EnvelopeVerifier(NETWORK, _ -> Set.of());
    assertThat(others.verify(record)).isInstanceOf(Verification.Refused.class);
  }

  @Test
  void anAccountAsksForEachSignatureOnce() {
    var account = AccountKey.of("test.", "", null, at(outside.url()));
    var first = account.signHashOf(DIGEST.bytes());
    outside.respondWith(_ -> "locked");

    assertThat(account.signHashOf(DIGEST.bytes())).isEqualTo(first);
  }

  @Test
  void anAccountHasExactlyOneKey() {
    assertThatThrownBy(() -> AccountKey.of("test.", key.exportHex(), null, at(outside.url())))
        .hasMessage("set exactly one of test.key, test.key-file and test.signer");
  }

  @Test
  void aSignatureOfAnotherKeyIsNotUsed() {
    var other = SigningKey.generate(new SecureRandom());
    outside.respondWith(TestSigner.signing(other.exportHex()));
    assertThatThrownBy(() -> remote().sign(DIGEST))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("signs with another key than " + key.address());
  }

  @Test
  void saysWhatTheSignerDoesWrong() {
    for (var wrong : List.of("nonsense", "0x12")) {
      outside.respondWith(_ -> wrong);
      assertThatThrownBy(() -> remote().sign(DIGEST))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("signature");
    }
    var nobody = new RemoteSigner(at(URI.create("http://127.0.0.1:" + Port.findFree().number())));
    assertThatThrownBy(() -> nobody.sign(DIGEST))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("does not respond");
  }

  @Test
  void givesUpOnAResponseThatStopsAfterItsHeaders() throws IOException {
    var unresponsive =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    unresponsive.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 132);
          exchange.getResponseBody().flush();
        });
    unresponsive.start();
    try {
      var url = Port.fixed(unresponsive.getAddress().getPort()).http();
      var signer =
          new RemoteSigner(new SignerProperties(url, outside.publicKey(), Duration.ofSeconds(1)));
      assertThatThrownBy(() -> signer.sign(DIGEST)).hasMessageContaining("does not respond");
    } finally {
      unresponsive.stop(0);
    }
  }

  @Test
  void aPublicKeyIsWhatTheSignerLists() {
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            new SignerProperties(
                URI.create("http://127.0.0.1"), key.address().toString(), Duration.ofSeconds(1)))
        .withMessageContaining("64 bytes in hex");
  }

  private RemoteSigner remote() {
    return new RemoteSigner(at(outside.url()));
  }

  private SignerProperties at(URI url) {
    return new SignerProperties(url, outside.publicKey(), Duration.ofSeconds(20));
  }

  private static XtRequest xt() {
    return new XtRequest(
        List.of(
            new TransactionRequest(new ChainId(1), List.of(Bytes.of((byte) 1))),
            new TransactionRequest(new ChainId(2), List.of(Bytes.of((byte) 2)))));
  }
}
