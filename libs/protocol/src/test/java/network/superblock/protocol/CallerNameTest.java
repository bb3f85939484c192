package network.superblock.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.protocol.queue.CallerName;
import org.junit.jupiter.api.Test;

class CallerNameTest {

  @Test
  void theTextFormPreservesTheType() {
    for (var name :
        List.of(
            new CallerName.IpAddress("192.0.2.1"),
            new CallerName.ApiKey("service shop"),
            new CallerName.Service("xt-queue-service PLAN"))) {
      assertThat(CallerName.parse(name.value())).isEqualTo(name);
    }
  }

  @Test
  void aSpaceAloneGrantsNoPrivilege() {
    assertThat(CallerName.parse("any text")).isInstanceOf(CallerName.IpAddress.class);
  }
}
