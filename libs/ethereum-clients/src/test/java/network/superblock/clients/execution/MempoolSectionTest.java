package network.superblock.clients.execution;

import static network.superblock.clients.execution.TestClient.ALICE;
import static network.superblock.clients.execution.TestClient.BOB;
import static network.superblock.clients.execution.TestClient.CAROL;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.signature.SigningKey;
import org.junit.jupiter.api.Test;

class MempoolSectionTest {

  private static final Bytes ALICE_0 = transaction(ALICE, 0);
  private static final Bytes ALICE_1 = transaction(ALICE, 1);
  private static final Bytes BOB_0 = transaction(BOB, 0);
  private static final Bytes CAROL_0 = transaction(CAROL, 0);
  private static final List<Bytes> MEMPOOL = List.of(BOB_0, ALICE_0, CAROL_0, ALICE_1);

  @Test
  void leavesOutTheTopAndKeepsWhatFollowsIt() {
    assertThat(MempoolSection.of(MEMPOOL, List.of(ALICE_0), _ -> true).raw())
        .containsExactly(BOB_0, CAROL_0, ALICE_1);
  }

  @Test
  void leavesOutWhatFollowsATransactionThatIsNotAdmitted() {
    assertThat(MempoolSection.of(MEMPOOL, List.of(), each -> !each.raw().equals(ALICE_0)).raw())
        .containsExactly(BOB_0, CAROL_0);
  }

  @Test
  void becomesSmallerUntilTheBlockIsRight() {
    var all = MempoolSection.of(MEMPOOL, List.of(), _ -> true);

    assertThat(all.without(Set.of(ALICE.address())).raw()).containsExactly(BOB_0, CAROL_0);
    assertThat(all.before(CAROL.address()).raw()).containsExactly(BOB_0, ALICE_0);
    assertThat(all.withoutLast(3).raw()).containsExactly(BOB_0);
    assertThat(all.withoutLast(9).raw()).isEmpty();
  }

  private static Bytes transaction(SigningKey sender, long nonce) {
    return TestClient.sign(sender, nonce, Optional.empty(), Bytes.EMPTY, 0, 100_000).raw();
  }
}
