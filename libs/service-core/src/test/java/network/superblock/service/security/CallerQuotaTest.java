package network.superblock.service.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.resilience4j.ratelimiter.RateLimiter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.protocol.queue.CallerName;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpHeaders;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

class CallerQuotaTest {

  private final CallerQuota quota = new CallerQuota(8);
  private final List<Disposable> requests = new ArrayList<>();

  @Test
  void aCallerGetsHalfOfWhatIsFreeUntilItDisconnects() {
    assertThat(List.of(open("192.0.2.1"), open("192.0.2.2"))).containsExactly(4, 2);

    requests.forEach(Disposable::dispose);

    assertThat(open("192.0.2.2")).isEqualTo(4);
  }

  /** Tries to open eight requests that never end, and counts those that were accepted. */
  private int open(String address) {
    var caller =
        new Caller(
            CallerName.parse(address),
            RateLimiter.ofDefaults("test"),
            true,
            HttpHeaders.EMPTY,
            false);
    var accepted = new AtomicInteger();
    var request = Mono.fromRunnable(accepted::incrementAndGet).then(Mono.never());
    for (var i = 0; i < 8; i++) {
      requests.add(
          quota.run(caller, request, IllegalStateException::new).onErrorComplete().subscribe());
    }
    return accepted.get();
  }
}
