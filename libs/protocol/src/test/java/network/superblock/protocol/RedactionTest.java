package network.superblock.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedactionTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "http://node:8545 | http://node:8545",
        "http://[::1]:8545/ | http://[::1]:8545/",
        "https://node.example/v2/SECRET | https://node.example/...",
        "https://node.example?key=SECRET | https://node.example/...",
        "https://node.example#SECRET | https://node.example/...",
        "https://SECRET@node.example | https://node.example",
        "https://user:SE@CR$1ET@node.example:443 | https://node.example:443",
        "https://user:SEC/RET@node.example | https://...",
        "https://node.example/?key=a@SECRET | https://...",
        "https://node.example;key=SECRET | https://...",
        "http://a,http://user:SECRET@b | http://...",
        "jdbc:postgresql://a:1,b:2/db?password=SECRET | jdbc:postgresql://a:1,b:2/..."
      })
  void onlyTheSchemeTheHostAndThePortAreShown(String url, String shown) {
    assertThat(Redaction.ofUrl(url)).isEqualTo(shown);
    assertThat(Redaction.ofText("no response (%s), or '%s'. Retry".formatted(url, url)))
        .isEqualTo("no response (%s), or '%s'. Retry".formatted(shown, shown));
  }

  @Test
  void aMalformedUrlShowsNoSecret() {
    assertThat(Redaction.ofUrl("node.example/v2/SECRET")).isEqualTo("...");
    assertThat(Redaction.ofUrl("https://user:SEC RET@node")).isEqualTo("https://node");
  }

  @Test
  void aKafkaLoginThatCannotBeParsedShowsNoPartOfItsPassword() {
    assertThat(Redaction.ofText("Value not specified for key 'CRET' in JAAS config"))
        .isEqualTo("Value not specified for key '...' in JAAS config");
  }

  @Test
  void textWithoutASecretIsUnchanged() {
    var text = "write http:// or https://host:8080, as in docs/operators/install.md.";
    assertThat(Redaction.ofText(text)).isEqualTo(text);
  }

  @Test
  void redactingTwiceChangesNothing() {
    var once = Redaction.ofText("at https://node/v2/SECRET and https://user:SEC/RET@node");
    assertThat(Redaction.ofText(once)).isEqualTo(once);
  }
}
