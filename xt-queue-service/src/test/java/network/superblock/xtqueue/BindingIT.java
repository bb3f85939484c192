package network.superblock.xtqueue;

import static network.superblock.protocol.queue.StatusName.ABORTED;
import static network.superblock.protocol.queue.StatusName.CANCELLED;
import static network.superblock.protocol.queue.StatusName.QUEUED;
import static network.superblock.protocol.queue.StatusName.STARTED;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.xtqueue.QueueAssertions.assertKnown;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static network.superblock.xtqueue.Wallet.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import network.superblock.api.xt.SignedCancellation;
import network.superblock.api.xt.StatusResponse;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.CancellationSignature;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import network.superblock.testkit.RawHttp;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Alice and Bob swap, and Bob or a stranger misuses what Alice has signed. */
@Timeout(240)
@Tag("acceptance")
class BindingIT {

  private static final BigInteger TIP = BigInteger.TEN.pow(9);

  private final QueueScene scene = QueueScene.shared();
  private final SuperblockClient client = scene.client;
  private final RawHttp raw = scene.service.raw();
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

    Bytes cancellationBy(Wallet signer) {
      return CancellationSignature.sign(binding, signer.key()).bytes();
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
      assertRefused(() -> client.submit(cheat), 422, "unbound");
    }

    assertThat(client.xts().signedBy(swap.alice.address(), null, null).items()).isEmpty();
    scene.submit(swap.xt);
    var report = client.xts().get(swap.xt.id());
    assertThat(report.bindingHash()).isEqualTo(swap.binding);
    assertThat(report.deadline()).isEqualTo(binding.deadline());
  }

  @Test
  void aCopyWithOtherSignaturesTakesNoExtraCapacity() {
    var swap = new Swap(1, B);
    var id = swap.xt.id();
    scene.submit(swap.xt);
    assertKnown(client, swap.signedAgain());

    publisher.awaitStart(id);
    publisher.votesAgainst(id, B);
    scene.awaitStatus(id, ABORTED);
    assertStaysOut(swap, ABORTED);
  }

  @Test
  void onlyASignerCancelsAndItStaysCancelled() {
    var swap = new Swap(2, C);
    scene.submit(swap.xt);
    var ofAnotherXt = CancellationSignature.sign(Hash32.ZERO, swap.alice.key()).bytes();

    assertRefused(() -> cancel(swap, new Wallet(1)), 403, "not-a-signer");
    assertRefused(() -> cancel(swap.xt.id(), ofAnotherXt), 403, "not-a-signer");
    assertRefused(() -> cancel(swap.xt.id(), Bytes.EMPTY), 403, "not-a-signer");
    assertThat(raw.post("/api/v1/xts/" + swap.binding + "/cancellation", "{}").status())
        .isEqualTo(400);
    assertThat(client.xts().get(swap.xt.id()).status()).isEqualTo(QUEUED);

    assertThat(cancel(swap, swap.alice).status()).isEqualTo(CANCELLED);
    assertStaysOut(swap, CANCELLED);
  }

  @Test
  void cancellingAnAbortedXtChangesNothing() {
    var swap = new Swap(3, B);
    scene.submit(swap.xt);
    publisher.awaitStart(swap.xt.id());
    publisher.votesAgainst(swap.xt.id(), B);
    scene.awaitStatus(swap.xt.id(), ABORTED);

    assertThat(httpStatusOfCancellation(swap, swap.alice)).isEqualTo(200);
    assertStaysOut(swap, ABORTED);
  }

  @Test
  void noAttemptFollowsTheOneDuringWhichItWasCancelled() {
    var swap = new Swap(4, B);
    scene.submit(swap.xt);
    publisher.awaitStart(swap.xt.id());
    scene.awaitStatus(swap.xt.id(), STARTED);

    assertThat(httpStatusOfCancellation(swap, swap.bob)).isEqualTo(202);
    publisher.timeOut();

    scene.awaitStatus(swap.xt.id(), CANCELLED);
    assertStaysOut(swap, CANCELLED);
  }

  private void assertStaysOut(Swap swap, StatusName end) {
    for (var again : List.of(swap.xt, swap.signedAgain())) {
      assertThat(assertKnown(client, again)).isEqualTo(new StatusResponse(swap.xt.id(), end));
    }
  }

  /** The path takes the binding hash instead of the id. */
  private StatusResponse cancel(Swap swap, Wallet signer) {
    return cancel(new XtId(swap.binding), swap.cancellationBy(signer));
  }

  private StatusResponse cancel(XtId xt, Bytes signature) {
    return client.xts().cancel(xt, new SignedCancellation(signature));
  }

  private int httpStatusOfCancellation(Swap swap, Wallet signer) {
    var body = new SignedCancellation(swap.cancellationBy(signer));
    return raw.post("/api/v1/xts/" + swap.binding + "/cancellation", body).status();
  }
}
