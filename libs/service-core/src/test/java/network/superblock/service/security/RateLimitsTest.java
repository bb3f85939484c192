package network.superblock.service.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.superblock.api.order.RelayHeaders;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;

class RateLimitsTest {

  private static final String ADDRESS = "192.0.2.1";

  @Test
  void withoutAFileOfKeysEachKeyIsACallerOfItsOwn() {
    assertThat(nameOf("relayer", null))
        .isEqualTo(nameOf("relayer", null))
        .isNotIn(ADDRESS, nameOf("app", null))
        .doesNotContain("relayer");
  }

  @Test
  void withAFileAnInventedKeyCountsForItsAddress() {
    assertThat(nameOf("relayer", Path.of("api-keys"))).isEqualTo(ADDRESS);
  }

  @Test
  void aPortThatALoadBalancerAddsMakesNoNewCaller() {
    var keys = Path.of("api-keys");

    assertThat(nameOf("none", keys, ADDRESS + ":50123")).isEqualTo(ADDRESS);
    assertThat(nameOf("none", keys, "[2001:db8::1]:50123"))
        .isEqualTo(nameOf("none", keys, "2001:db8::2"));
  }

  @Test
  void onlyAKeyWithTheRoleRelayNamesAnotherCaller() {
    assertThat(nameWith("relay", "192.0.2.7")).isEqualTo("192.0.2.7");
    assertThat(nameWith("relay", "key app")).isEqualTo("key app");
    assertThat(nameWith("relay", "the queue")).isEqualTo("key own");
    assertThat(nameWith("relay", "1".repeat(81))).isEqualTo("key own");
    assertThat(nameWith("submit", "192.0.2.7")).isEqualTo("key own");
  }

  private static RateLimits limits(@Nullable Path keysFile, ApiKeys.Key... keys) {
    var second = Duration.ofSeconds(1);
    var limit = new SecurityProperties.Limit(1, 1, second, 1, 1);
    var settings =
        new SecurityProperties(SecurityProperties.Profile.DEVNET, keysFile, second, true, limit);
    return new RateLimits(settings, () -> new ApiKeys(List.of(keys)), _ -> Optional.empty());
  }

  private static String nameWith(String role, String named) {
    var key = new ApiKeys.Key("own", List.of(role), ApiKeys.unlisted("secret").hash());
    var request =
        MockServerHttpRequest.post("/")
            .header("Authorization", "Bearer secret")
            .header(RelayHeaders.CALLER, named);
    return limits(Path.of("api-keys"), key).callerOf(request.build()).name().value();
  }

  private static String nameOf(String key, @Nullable Path keysFile) {
    return nameOf(key, keysFile, ADDRESS);
  }

  private static String nameOf(String key, @Nullable Path keysFile, String forwardedFor) {
    var request =
        MockServerHttpRequest.post("/")
            .header("X-Forwarded-For", forwardedFor)
            .header("Authorization", "Bearer " + key);
    return limits(keysFile).callerOf(request.build()).name().value();
  }
}
