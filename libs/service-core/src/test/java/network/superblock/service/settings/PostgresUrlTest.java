package network.superblock.service.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresUrlTest {

  @ParameterizedTest
  @CsvSource({
    "postgresql://app:SECRET@db:5432/main, SECRET",
    "postgres://app:p%40ss+word@db:5432/main, p@ss+word",
    "postgresql://app:1/a@b?c#d:e@db:5432/main, 1/a@b?c#d:e",
    "postgresql://db:5432/main?user=app&password=a@b/c, a@b/c",
    "jdbc:postgresql://db:5432/main?password=a%26b&user=app, a&b"
  })
  void splitsTheCredentialsOff(String text, String password) {
    var url = PostgresUrl.parse("url", text);

    assertThat(url.user()).contains("app");
    assertThat(url.password()).contains(password);
    assertThat(url).hasToString("postgresql://db:5432/main");
  }

  @Test
  void spellsTheTlsParametersForEachDriver() {
    var start = "postgresql://[::1]:5433/main?";
    var url = PostgresUrl.parse("url", start + "sslMode=verify-full&sslrootcert=/etc/my%20ca.crt");

    assertThat(url.jdbc())
        .isEqualTo("jdbc:" + start + "sslmode=verify-full&sslrootcert=/etc/my%20ca.crt");
    assertThat(url.r2dbc())
        .isEqualTo("r2dbc:" + start + "sslMode=verify-full&sslRootCert=/etc/my%20ca.crt");
    assertThat(url.parameter("sslrootcert")).contains("/etc/my ca.crt");
  }

  @Test
  void bothDriversLookForThePrimaryAmongSeveralHosts() {
    var url =
        PostgresUrl.parse("url", "postgresql://a,b:5433/main?target_session_attrs=read-write");

    assertThat(url.jdbc()).isEqualTo("jdbc:postgresql://a,b:5433/main?targetServerType=primary");
    assertThat(url.r2dbc())
        .isEqualTo("r2dbc:postgresql:failover://a,b:5433/main?targetServerType=primary");
    assertThat(url).hasToString("postgresql://a,b:5433/main");
  }

  @ParameterizedTest
  @CsvSource({
    "'postgresql://a,b/main?target_session_attrs=standby', must lead to the primary",
    "'postgresql://a,b/main?targetServerType=secondary', must lead to the primary",
    "mysql://app:SECRET@db/main, takes postgresql://",
    "postgresql://app:SECRET@db, takes postgresql://",
    "postgresql://app:SECRET/main, takes postgresql://",
    "postgresql://app:SECRET%@db/main, Write % as %25",
    "postgresql://app:SECRET${x}@db/main, takes postgresql://",
    "host=db password=SECRET, takes postgresql://",
    "postgresql://db/main?password=SECRET&SECRET, takes postgresql://",
    "postgresql://db/main?sslpassword=SECRET, takes no password except",
    "postgresql://db/main?Password=SECRET, takes no password except",
    "postgresql://app:SECRET@db/main?sslmode=verify_full, sslmode must be one of",
    "postgresql://app:SECRET@db/main?sslmode=require&sslMode=disable, repeats a parameter"
  })
  void refusesAMistakeWithoutQuotingIt(String text, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PostgresUrl.parse("--postgres", text))
        .withMessageStartingWith("--postgres")
        .withMessageContaining(reason)
        .withMessageNotContaining("SECRET")
        .withNoCause();
  }
}
