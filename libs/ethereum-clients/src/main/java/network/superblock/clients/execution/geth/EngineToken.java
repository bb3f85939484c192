package network.superblock.clients.execution.geth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import network.superblock.ethereum.Hash32;
import okhttp3.Interceptor;
import okhttp3.Response;

/**
 * Signs each request to the Engine API with a token (JWT, HS256) that is good for a minute. See the
 * Engine API, "Authentication".
 */
public final class EngineToken implements Interceptor {

  private static final String ALGORITHM = "HmacSHA256";
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
  private static final String HEADER = encoded("{\"alg\":\"HS256\",\"typ\":\"JWT\"}");

  private final SecretKeySpec secret;
  private final InstantSource clock;

  public EngineToken(Hash32 secret, InstantSource clock) {
    this.secret = new SecretKeySpec(secret.toArray(), ALGORITHM);
    this.clock = clock;
  }

  /**
   * Signs with the secret of a file, 32 bytes in hex, as {@code --authrpc.jwtsecret} names it.
   *
   * @throws IllegalArgumentException if the file holds something else
   */
  public static EngineToken of(Path file, InstantSource clock) {
    try {
      return new EngineToken(Hash32.fromHex(Files.readString(file).strip()), clock);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the execution client's secret " + file, e);
    } catch (IllegalArgumentException _) {
      // The original exception's message would show the secret.
      throw new IllegalArgumentException(file + " does not hold 32 bytes in hex");
    }
  }

  @Override
  public Response intercept(Chain chain) throws IOException {
    return chain.proceed(
        chain.request().newBuilder().header("Authorization", "Bearer " + token()).build());
  }

  private String token() {
    var content = HEADER + "." + encoded("{\"iat\":" + clock.instant().getEpochSecond() + "}");
    try {
      var mac = Mac.getInstance(ALGORITHM);
      mac.init(secret);
      return content + "." + BASE64.encodeToString(mac.doFinal(content.getBytes(UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + ALGORITHM, e);
    }
  }

  private static String encoded(String json) {
    return BASE64.encodeToString(json.getBytes(UTF_8));
  }
}
