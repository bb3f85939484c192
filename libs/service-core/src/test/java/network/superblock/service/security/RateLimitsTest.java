package network.superblock.service.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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

  private static String nameOf(String key, @Nullable Path keysFile) {
    return nameOf(key, keysFile, ADDRESS);
  }

  private static String nameOf(String key, @Nullable Path keysFile, String forwardedFor) {
    var second = Duration.ofSeconds(1);
    var limit = new SecurityProperties.Limit(1, 1, second, 1, 1);
    var settings =
        new SecurityProperties(SecurityProperties.Profile.DEVNET, keysFile, second, true, limit);
    var request =
        MockServerHttpRequest.post("/")
            .header("X-Forwarded-For", forwardedFor)
            .header("Authorization", "Bearer " + key);
    return new RateLimits(settings, () -> new ApiKeys(List.of()), _ -> Optional.empty())
        .callerOf(request.build())
        .name();
  }
}
