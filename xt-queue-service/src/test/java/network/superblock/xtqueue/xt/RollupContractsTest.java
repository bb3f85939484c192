package network.superblock.xtqueue.xt;

import static network.superblock.testkit.TestNetwork.MAILBOX;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.contracts.AppContracts;
import org.junit.jupiter.api.Test;

class RollupContractsTest {

  private final RollupContracts contracts = new RollupContracts();

  @Test
  void anXtIsReportedWithTheVersionThatItCallsOrElseTheNewest() {
    for (var version : AppContracts.all(MAILBOX)) {
      assertThat(contracts.forXt(MAILBOX, List.of(version.bridge())).orders())
          .isEqualTo(version.orders());
      assertThat(contracts.forXt(MAILBOX, List.of(version.orders())).bridge())
          .isEqualTo(version.bridge());
    }
    assertThat(contracts.forXt(MAILBOX, List.of(MAILBOX)).orders())
        .isEqualTo(AppContracts.newest(MAILBOX).orders());
  }
}
