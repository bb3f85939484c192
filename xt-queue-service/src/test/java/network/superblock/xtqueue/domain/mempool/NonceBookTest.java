package network.superblock.xtqueue.domain.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.AccountStates;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An xT with nonce 1 waits for the xT with nonce 0. See docs/policy/reputation.md, "Reputation".
 */
class NonceBookTest {

  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final Account ACCOUNT = new Account(new ChainId(1), Address.ZERO);
  private static final XtId FIRST = new XtId(Hash32.ZERO);
  private static final XtId SECOND = XtId.fromHex("0x" + "11".repeat(32));

  @ParameterizedTest
  @CsvSource({
    "WAITING, true, true, 0, covered",
    "WAITING, false, true, 0, held back",
    "OFFERED, true, false, 0, held back",
    "STARTED, false, true, 0, covered",
    "STARTED, true, false, 0, held back",
    "COMMITTED, false, true, 0, covered",
    "COMMITTED, true, false, 0, held back",
    "COMMITTED, true, false, 1, solo",
    "COMMITTED, true, true, 2, solo"
  })
  void onlyACoveredXtFollowsOneThatIsInNoBlock(
      NonceBook.Stage stage,
      boolean isFirstCovered,
      boolean hasReputation,
      long next,
      String result) {
    var ready = new Clearance.Ready(isFirstCovered);
    var first = new NonceBook.HeldNonce(ACCOUNT, 0, FIRST, Wei.ZERO, Wei.ZERO, stage, ready, 0);
    var uses = List.of(new NonceUse(ACCOUNT, 1, Wei.ZERO, Wei.ZERO, Wei.ZERO));
    var accounts =
        new AccountStates(Map.of(), Map.of(ACCOUNT, new AccountStates.State(next, Wei.ZERO)));

    var clearance =
        new NonceBook(List.of(first), List.of())
            .clear(SECOND, uses, hasReputation, accounts, NOW, NOW);

    assertThat(
            switch (clearance) {
              case Clearance.Ready(var covered) -> covered ? "covered" : "solo";
              case Clearance.HeldBack _ -> "held back";
            })
        .isEqualTo(result);
  }
}
