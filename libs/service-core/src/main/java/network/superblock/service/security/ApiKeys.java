package network.superblock.service.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;

/**
 * The SHA-256 hashes of the API keys that a service accepts. They need no salt, because each key is
 * 32 random bytes.
 */
record ApiKeys(List<Key> keys) {

  private static final String BEARER = "Bearer ";
  private static final String SHA_256 = "sha256:";

  record Key(String name, List<String> roles, Bytes hash) {

    boolean allows(ApiRole role) {
      return roles.contains(role.label()) || roles.contains(ApiRole.ADMIN.label());
    }

    @Override
    public String toString() {
      return name + " " + roles;
    }
  }

  /** Parses an API key file, one key per line. Errors show a line's number, never its text. */
  static ApiKeys parse(String text) {
    var keys = new LinkedHashMap<String, Key>();
    var lines = text.lines().toList();
    for (var i = 0; i < lines.size(); i++) {
      var line = lines.get(i).replaceFirst("#.*", "").strip();
      if (line.isEmpty()) {
        continue;
      }
      try {
        var key = parseKey(line.split("\\s+", -1));
        if (keys.put(key.name(), key) != null) {
          throw new IllegalArgumentException("the name " + key.name() + " is there twice");
        }
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("line " + (i + 1) + ": " + e.getMessage(), e);
      }
    }
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("it names no key");
    }
    return new ApiKeys(List.copyOf(keys.values()));
  }

  private static Key parseKey(String[] words) {
    if (words.length != 3) {
      throw new IllegalArgumentException("a key is <name> <role>[,<role>...] sha256:<hex>");
    }
    if (!words[0].matches("[A-Za-z0-9][A-Za-z0-9._-]{0,63}")) {
      throw new IllegalArgumentException("a key's name has letters, digits, '.', '_' and '-'");
    }
    if (!words[2].matches(SHA_256 + "\\p{XDigit}{64}")) {
      throw new IllegalArgumentException("a key's hash is sha256: and 64 hex digits");
    }
    var roles = Stream.of(words[1].split(",")).map(ApiRole::of).distinct().sorted();
    var hash = Bytes.fromHex(words[2].substring(SHA_256.length()));
    return new Key(words[0], roles.map(ApiRole::label).toList(), hash);
  }

  /** Reads {@code Authorization: Bearer <key>}. */
  static Optional<String> bearerOf(ServerHttpRequest request) {
    return Optional.ofNullable(request.getHeaders().getFirst(HttpHeaders.AUTHORIZATION))
        .filter(value -> value.regionMatches(true, 0, BEARER, 0, BEARER.length()))
        .map(value -> value.substring(BEARER.length()).strip())
        .filter(key -> !key.isEmpty());
  }

  /** Finds the API key for a bearer token, in constant time to prevent timing attacks. */
  Optional<Key> find(String bearer) {
    var hash = sha256(bearer);
    return keys.stream()
        .filter(key -> MessageDigest.isEqual(key.hash().toArray(), hash))
        .reduce((_, last) -> last);
  }

  /**
   * Creates an API key without roles, for a devnet that accepts any key. Its name is a prefix of
   * its hash, so that logs never show the secret.
   */
  static Key unlisted(String bearer) {
    var hash = Bytes.of(sha256(bearer));
    return new Key(hash.slice(0, 8).toHex(), List.of(), hash);
  }

  private static byte[] sha256(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  @Override
  public String toString() {
    return keys.toString();
  }
}
