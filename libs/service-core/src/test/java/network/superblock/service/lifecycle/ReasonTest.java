package network.superblock.service.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class ReasonTest {

  @Test
  void aNodeThatIsAwayIsNamedWithWhatToDo() {
    var refused = new CompletionException(new ConnectException("Connection refused"));
    assertThat(Failures.describe(refused))
        .isEqualTo(
            "ConnectException: Connection refused; check that it runs, and its address in the"
                + " service's settings");
  }

  @Test
  void aUrlInALibrarysMessageLosesItsSecrets() {
    var failure = new IllegalStateException("cannot reach jdbc:postgresql://u:SECRET@db:5432/s");
    assertThat(Failures.describe(failure))
        .isEqualTo("IllegalStateException: cannot reach jdbc:postgresql://db:5432/...");
  }
}
