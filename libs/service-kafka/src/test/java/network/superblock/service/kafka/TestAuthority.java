package network.superblock.service.kafka;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Signs certificates for whoever is on loopback, by the JDK's own keytool. */
final class TestAuthority {

  private static final String NAME = "authority";
  private static final String PASSWORD = "password";

  private final Path file;

  TestAuthority(Path directory) throws Exception {
    this.file = Files.createDirectories(directory).resolve("keys.p12");
    make(NAME, "-1H", "-ext", "bc:c");
  }

  /**
   * Settings of one who shows a certificate of its own and believes those of this authority, all in
   * PEM as a Secret holds them.
   *
   * @param start since when it is valid, as keytool writes it; for a day
   */
  Map<String, String> certified(String name, String start) throws Exception {
    make(name, start, "-ext", "san=ip:127.0.0.1", "-signer", NAME);
    var store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    var key = store.getKey(name, PASSWORD.toCharArray());
    var settings = new HashMap<>(trust());
    settings.put("ssl.keystore.type", "PEM");
    settings.put(
        "ssl.keystore.certificate.chain",
        pem("CERTIFICATE", store.getCertificate(name).getEncoded()));
    settings.put("ssl.keystore.key", pem("PRIVATE KEY", key.getEncoded()));
    return settings;
  }

  /** Settings of one who believes its certificates. */
  Map<String, String> trust() throws Exception {
    var store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    var own = pem("CERTIFICATE", store.getCertificate(NAME).getEncoded());
    return Map.of("ssl.truststore.type", "PEM", "ssl.truststore.certificates", own);
  }

  private void make(String name, String start, String... others) throws Exception {
    var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    var command = new ArrayList<>(List.of(keytool, "-genkeypair", "-keyalg", "EC"));
    command.addAll(List.of("-alias", name, "-dname", "CN=" + name));
    command.addAll(List.of("-startdate", start, "-validity", "1"));
    command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
    command.addAll(List.of(others));
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
  }

  private static String pem(String what, byte[] content) {
    var lines = Base64.getMimeEncoder(64, "\n".getBytes(US_ASCII)).encodeToString(content);
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(what, lines, what);
  }
}
