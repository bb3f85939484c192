package network.superblock.clients.execution.geth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.HexSecret;
import network.superblock.messages.file.TextFile;
import okhttp3.Interceptor;
import okhttp3.Response;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Signs each request to the Engine API with a token (JWT, HS256) that is valid for a minute. See
 * the Engine API, "Authentication".
 */
public final class EngineToken implements Interceptor {

  private static final String ALGORITHM = "HmacSHA256";
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
  private static final String HEADER = encoded("{\"alg\":\"HS256\",\"typ\":\"JWT\"}");
  private static final Pattern BEARER =
      Pattern.compile("Bearer ([\\w-]++)\\.([\\w-]++)\\.([\\w-]++)");
  private static final int DRIFT_SECONDS = 60;

  private final SecretKeySpec secret;
  private final InstantSource clock;

  public EngineToken(Hash32 secret, InstantSource clock) {
    this.secret = new SecretKeySpec(secret.toArray(), ALGORITHM);
    this.clock = clock;
  }

  /**
   * Loads the Engine API's JWT secret from a file: 32 bytes in hex, as for geth's {@code
   * --authrpc.jwtsecret}.
   *
   * @throws IllegalArgumentException if the file cannot be read, or holds something else
   */
  public static EngineToken of(Path file, InstantSource clock) {
    var secret = TextFile.parse(file, text -> HexSecret.parse("a JWT secret", text));
    return new EngineToken(Hash32.of(secret), clock);
  }

  @Override
  public Response intercept(Chain chain) throws IOException {
    return chain.proceed(
        chain.request().newBuilder().header("Authorization", "Bearer " + token()).build());
  }

  /**
   * Verifies an Engine API caller's JWT. Always uses HS256, whatever the JWT's header says, and
   * parses nothing before the signature has matched.
   *
   * @param authorization the value of the HTTP header; empty if there is none
   * @return why the request must be refused; empty if the token is good
   */
  public Optional<String> refusal(String authorization) {
    var parts = BEARER.matcher(authorization);
    if (!parts.matches()) {
      return Optional.of("missing token");
    }
    var expected = signature(parts.group(1) + "." + parts.group(2));
    if (!MessageDigest.isEqual(expected.getBytes(UTF_8), parts.group(3).getBytes(UTF_8))) {
      return Optional.of("signature is invalid");
    }
    try {
      var claims = JsonMapper.shared().readTree(Base64.getUrlDecoder().decode(parts.group(2)));
      var now = clock.instant().getEpochSecond();
      if (Math.abs(claims.path("iat").asDouble(0) - now) > DRIFT_SECONDS) {
        return Optional.of("the token's time (iat) is more than a minute off; check the clocks");
      }
      return claims.path("exp").asDouble(Double.MAX_VALUE) <= now
          ? Optional.of("token is expired")
          : Optional.empty();
    } catch (JacksonException | IllegalArgumentException _) {
      return Optional.of("token is malformed");
    }
  }

  private String token() {
    var content = HEADER + "." + encoded("{\"iat\":" + clock.instant().getEpochSecond() + "}");
    return content + "." + signature(content);
  }

  private String signature(String content) {
    try {
      var mac = Mac.getInstance(ALGORITHM);
      mac.init(secret);
      return BASE64.encodeToString(mac.doFinal(content.getBytes(UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + ALGORITHM, e);
    }
  }

  private static String encoded(String json) {
    return BASE64.encodeToString(json.getBytes(UTF_8));
  }
}
