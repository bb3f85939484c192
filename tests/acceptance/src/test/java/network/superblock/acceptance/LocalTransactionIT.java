package network.superblock.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.acceptance.RollupView.CONTRACTS;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.RelayContract;
import network.superblock.contracts.TokenContract;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The mailbox is for cross-rollup transactions alone. */
@Timeout(240)
@WholeNetwork
class LocalTransactionIT {

  private static final int IN_A_ROW = 40;
  private static final DevKey USER = Accounts.user(14);

  private final RollupView rollup;

  LocalTransactionIT(TestDevnet network) {
    this.rollup = network.rollup(A);
  }

  @Test
  void findsTheMailboxClosed() {
    var outbox = outbox();
    var nonce = rollup.nextNonce(USER);
    var writing = rollup.sign(USER, nonce, CONTRACTS.relay(), write());
    var after = nonce + 1;
    var paying = rollup.sign(USER, after, CONTRACTS.token(), payment());
    send(writing);
    send(paying);
    await("both are in blocks", () -> rollup.receipt(paying).isPresent());
    assertThat(succeeded(writing)).isFalse();
    assertThat(succeeded(paying)).isTrue();
    assertThat(outbox()).isEqualTo(outbox);
  }

  @Test
  void thePendingNonceCountsWhatWaits() {
    var sent = new ArrayList<Bytes>();
    var first = rollup.nextNonce(USER);
    for (var n = 0; n < IN_A_ROW; n++) {
      var nonce = rollup.nextNonce(USER);
      assertThat(nonce).isEqualTo(first + n);
      sent.add(rollup.sign(USER, nonce, CONTRACTS.token(), payment()));
      send(sent.getLast());
    }
    await(
        "all are in blocks",
        () -> sent.stream().allMatch(each -> rollup.receipt(each).isPresent()));
  }

  private boolean succeeded(Bytes transaction) {
    return rollup.receipt(transaction).orElseThrow().succeeded();
  }

  private void send(Bytes transaction) {
    assertThat(rollup.sequencer().send(transaction)).isEqualTo(RollupView.hashOf(transaction));
  }

  private Hash32 outbox() {
    return rollup.read(CONTRACTS.mailbox(), MailboxContract.outboxRoot(B));
  }

  private static void await(String what, BooleanSupplier condition) {
    Await.within(LIMIT).alias(what).until(condition::getAsBoolean);
  }

  private static Bytes write() {
    return RelayContract.send(B, peer(), session(), List.of(text("one")), text("data"));
  }

  private static Bytes payment() {
    return TokenContract.transfer(Accounts.owner().address(), BigInteger.ONE);
  }

  private static Address peer() {
    return CONTRACTS.relay();
  }

  private static Hash32 session() {
    var session = new byte[32];
    new SecureRandom().nextBytes(session);
    return Hash32.of(session);
  }

  private static Bytes text(String text) {
    return Bytes.of(text.getBytes(UTF_8));
  }
}
