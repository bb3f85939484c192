package network.superblock.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.function.UnaryOperator;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Sign;
import org.web3j.utils.Numeric;
import tools.jackson.databind.json.JsonMapper;

/** A fake Web3Signer that serves {@code eth1/sign} over HTTP for one key. */
public final class TestSigner implements AutoCloseable {

  private static final int OK = 200;
  private static final int KEY_DIGITS = 128;

  private final HttpServer server;
  private final String publicKey;
  private volatile UnaryOperator<String> responder;

  /** Starts a signer server with this private key. */
  public TestSigner(String privateKey) {
    var key = Credentials.create(privateKey).getEcKeyPair();
    this.publicKey = Numeric.toHexStringNoPrefixZeroPadded(key.getPublicKey(), KEY_DIGITS);
    this.responder = signing(privateKey);
    try {
      var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
      this.server = HttpServer.create(loopback, 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/api/v1/eth1/sign/0x" + publicKey, this::respond);
    server.start();
  }

  /** Returns a function that signs the keccak256 of its input, as r, s and v (27 or 28). */
  public static UnaryOperator<String> signing(String privateKey) {
    var key = Credentials.create(privateKey).getEcKeyPair();
    return data -> {
      var signature = Sign.signMessage(Numeric.hexStringToByteArray(data), key);
      return Numeric.toHexString(signature.getR())
          + Numeric.toHexStringNoPrefix(signature.getS())
          + Numeric.toHexStringNoPrefix(signature.getV());
    };
  }

  /** Overrides how the fake remote signer responds to signing requests. */
  public void respondWith(UnaryOperator<String> replacement) {
    responder = replacement;
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** Returns the public key in Web3Signer's format: 64 bytes in hex. */
  public String publicKey() {
    return publicKey;
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private void respond(HttpExchange exchange) throws IOException {
    var request = JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes());
    var respond = responder.apply(request.path("data").asString());
    exchange.sendResponseHeaders(OK, 0);
    try (var out = exchange.getResponseBody()) {
      out.write(respond.getBytes(UTF_8));
    }
  }
}
