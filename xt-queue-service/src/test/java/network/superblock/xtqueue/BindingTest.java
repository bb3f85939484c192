package network.superblock.xtqueue;

import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static network.superblock.xtqueue.Wallet.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.sql.SQLException;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.protocol.binding.WithdrawalSignature;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.testkit.TestNetwork;
import network.superblock.xtqueue.QueueClient.Answer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Alice and Bob swap, and Bob or a stranger misuses what Alice has signed. */
@Timeout(240)
class BindingTest {

  private static final BigInteger TIP = BigInteger.TEN.pow(9);

  private final QueueScene scene = QueueScene.shared();
  private final QueueClient client = scene.client;
  private final TestPublisher publisher = scene.publisher;

  /** Each test has its own two wallets. The queue offers no xT for chain C. */
  private static final class Swap {

    final Wallet alice;
    final Wallet bob;
    final ChainId bobsChain;
    final XtBuilder builder;
    final XtRequest xt;
    final Hash32 binding;

    Swap(int number, ChainId bobsChain) {
      this.alice = new Wallet(27_000 + 2 * number);
      this.bob = new Wallet(27_001 + 2 * number);
      this.bobsChain = bobsChain;
      this.builder =
          Wallet.builder(Wallet.LIFETIME)
              .add(A, alice.key(), alice.call(TIP, 0))
              .add(bobsChain, bob.key(), bob.call(TIP, 0));
      this.xt = builder.sign();
      this.binding = builder.binding().hash();
    }

    XtRequest withBobsLeg(Bytes transaction) {
      var leg = new TransactionRequest(bobsChain, List.of(transaction));
      return new XtRequest(List.of(xt.transactions().getFirst(), leg));
    }

    /** Returns the same xT with another signature of Bob, and so with another id. */
    XtRequest signedAgain() {
      var body = builder.binding().attachTo(bob.call(TIP, 0), TestNetwork.MAILBOX);
      var copy =
          withBobsLeg(
              SignedTransaction.sign(body, new OtherSignatures(bob.key()), bobsChain).raw());
      assertThat(copy.id()).isNotEqualTo(xt.id());
      return copy;
    }
  }

  @AfterEach
  void clear() {
    scene.clear();
  }

  @Test
  void refusesAlicesLegWithAnyOtherLegAndHoldsNothingAgainstHer() {
    var swap = new Swap(0, B);
    var binding = swap.builder.binding();
    var cheaper = binding.attachTo(swap.bob.call(TIP, 1), TestNetwork.MAILBOX);
    var elsewhere = binding.attachTo(swap.bob.call(TIP, 0), Address.ZERO);

    for (var body : List.of(cheaper, elsewhere, swap.bob.call(TIP, 0))) {
      var cheat = swap.withBobsLeg(SignedTransaction.sign(body, swap.bob.key(), B).raw());
      assertThat(client.submit(cheat).type()).isEqualTo("unbound");
    }

    assertThat(client.get("/api/v1/xts?signer=" + swap.alice.address()).body().get("items"))
        .isEmpty();
    scene.submit(swap.xt);
    var report = client.xt(swap.xt.id());
    assertThat(report.get("bindingHash").asString()).isEqualTo(swap.binding.toString());
    assertThat(report.get("deadline").asString()).isEqualTo(binding.deadline().toString());
  }

  @Test
  void aCopyWithOtherSignaturesTakesNoSecondPlaceAndCountsOnce() throws SQLException {
    var swap = new Swap(1, B);
    var id = swap.xt.id();
    scene.submit(swap.xt);
    assertThat(client.submit(swap.signedAgain()).status()).isEqualTo(200);

    for (var again : List.of(swap.signedAgain(), swap.xt)) {
      publisher.awaitStart(id);
      publisher.votesAgainst(id, B);
      scene.awaitStatus(id, "ABORTED");
      scene.nextSlot();
      assertThat(client.submit(again).body().get("xtId").asString()).isEqualTo(id.toString());
    }

    assertThat(scene.penaltiesOf(swap.alice)).isOne();
  }

  @Test
  void onlyASignerWithdrawsAndItStaysWithdrawn() {
    var swap = new Swap(2, C);
    scene.submit(swap.xt);
    var ofAnotherXt = WithdrawalSignature.sign(Hash32.ZERO, swap.alice.key()).bytes();

    assertThat(withdraw(swap, new Wallet(1)).type()).isEqualTo("not-a-signer");
    assertThat(withdraw(swap.xt.id(), ofAnotherXt).status()).isEqualTo(403);
    assertThat(withdraw(swap.xt.id(), Bytes.EMPTY).status()).isEqualTo(403);
    assertThat(client.postJson("/api/v1/xts/" + swap.binding + "/withdrawal", "{}").status())
        .isEqualTo(400);
    assertThat(client.status(swap.xt.id())).isEqualTo("QUEUED");

    assertThat(withdraw(swap, swap.alice).body().get("status").asString()).isEqualTo("WITHDRAWN");
    assertStaysOut(swap);
  }

  @Test
  void aSignerWithdrawsAnAbortedXtSoThatNobodySendsItAgain() {
    var swap = new Swap(3, B);
    scene.submit(swap.xt);
    publisher.awaitStart(swap.xt.id());
    publisher.votesAgainst(swap.xt.id(), B);
    scene.awaitStatus(swap.xt.id(), "ABORTED");

    assertThat(withdraw(swap, swap.alice).status()).isEqualTo(200);
    assertStaysOut(swap);
  }

  @Test
  void noAttemptFollowsTheOneDuringWhichItWasWithdrawn() {
    var swap = new Swap(4, B);
    scene.submit(swap.xt);
    publisher.awaitStart(swap.xt.id());
    scene.awaitStatus(swap.xt.id(), "STARTED");

    assertThat(withdraw(swap, swap.bob).status()).isEqualTo(202);
    publisher.timeOut();

    scene.awaitStatus(swap.xt.id(), "WITHDRAWN");
    assertStaysOut(swap);
  }

  private void assertStaysOut(Swap swap) {
    for (var again : List.of(swap.xt, swap.signedAgain())) {
      assertThat(client.submit(again).type()).isEqualTo("withdrawn");
    }
  }

  private Answer withdraw(Swap swap, Wallet signer) {
    return withdraw(swap.binding, WithdrawalSignature.sign(swap.binding, signer.key()).bytes());
  }

  private Answer withdraw(Object idOrBinding, Bytes signature) {
    return client.postJson(
        "/api/v1/xts/" + idOrBinding + "/withdrawal", "{\"signature\":\"" + signature + "\"}");
  }
}
