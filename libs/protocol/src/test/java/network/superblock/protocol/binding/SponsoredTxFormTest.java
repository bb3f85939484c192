package network.superblock.protocol.binding;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.AccessListEntry;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.BindingCheck.Bound;
import network.superblock.protocol.binding.BindingCheck.Refused;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whoever wraps a sponsored transaction can do nothing but carry its calls. */
class SponsoredTxFormTest {

  private static final NetworkId NETWORK = new NetworkId("sponsored");
  private static final ChainId A = new ChainId(1);
  private static final ChainId B = new ChainId(2);
  private static final SigningKey USER = SigningKey.fromHex("51".repeat(32));
  private static final SigningKey WRAPPER = SigningKey.fromHex("52".repeat(32));
  private static final Address MAILBOX = Address.fromHex("a1".repeat(20));
  private static final Address ROUTER = Address.fromHex("a2".repeat(20));
  private static final Address APP = Address.fromHex("a3".repeat(20));
  private static final long GAS = 200_000;
  private static final Transaction OPEN = call(ROUTER, "serve(uint256[])", 32, 0);
  private static final Transaction SERVE = call(ROUTER, "serve(uint256[])", 32, 2, 1, 1);
  private static final Transaction RUN_VIEWS = call(ROUTER, "runViews(uint256,bytes[])");
  private static final SignedTransaction SPONSORED = sponsoredTx(call(APP, "swap()"));

  @ParameterizedTest
  @EnumSource(names = {"LEGACY", "ACCESS_LIST", "DYNAMIC_FEE"})
  void aSponsoredTxsSenderIsNoSigner(Transaction.Type type) {
    var xt = wrap(OPEN, sponsoredTx(as(type, 5, SPONSORED.body())), SERVE);

    var bound = (Bound) BindingCheck.of(NETWORK, xt);

    assertThat(bound.signers()).containsExactly(WRAPPER.address());
    assertThat(SponsoredTxForm.withoutSponsoredTx(xt.transactionsOn(A)))
        .containsExactly(xt.transactionsOn(A).getFirst());
  }

  @Test
  void onlyTheSponsoredTxMayCarryAuthorizations() {
    var delegation = List.of(Authorization.sign(A, APP, 1, USER));
    var delegating = sponsoredTx(SPONSORED.body().withAuthorizations(delegation));

    var bound = (Bound) BindingCheck.of(NETWORK, wrap(OPEN, delegating, SERVE));

    assertThat(bound.signers()).containsExactly(WRAPPER.address());
    assertRefused(wrap(OPEN.withAuthorizations(delegation), SPONSORED, SERVE), "type 2");
    assertRefused(wrap(OPEN, SPONSORED, SERVE.withAuthorizations(delegation)), "type 2");
  }

  @Test
  void viewsComeBeforeTheCalls() {
    var readViewResults = call(ROUTER, "readViewResults(bytes[])");
    var both = wrap(readViewResults, SPONSORED, RUN_VIEWS, SERVE);

    assertThat(BindingCheck.of(NETWORK, wrap(readViewResults, SPONSORED, RUN_VIEWS)))
        .isInstanceOf(Bound.class);
    assertThat(BindingCheck.of(NETWORK, both)).isInstanceOf(Bound.class);
    assertThat(SponsoredTxForm.withoutSponsoredTx(both.transactionsOn(B))).hasSize(2);
    assertRefused(wrap(readViewResults, SPONSORED, SERVE, RUN_VIEWS), "a first runViews");
    assertRefused(wrap(readViewResults, SPONSORED, RUN_VIEWS, RUN_VIEWS), "a first runViews");
  }

  @Test
  void anotherRollupServesOneCallerOnceWithTheSponsoredTxsGas() {
    assertRefused(wrap(OPEN, SPONSORED, SERVE, SERVE), "a last serve");
    assertRefused(wrap(OPEN, SPONSORED, OPEN), "one rollup");
    assertRefused(
        wrap(OPEN, SPONSORED, call(ROUTER, "serve(uint256[])", 32, 2, 3, 1)), "one rollup");
    assertRefused(
        wrap(OPEN, SPONSORED, call(ROUTER, "serve(uint256[])", 64, 3, 2, 2, 2)), "one rollup");
    assertRefused(wrap(OPEN, SPONSORED, SERVE.withGasLimit(GAS - 1)), "gas limit");
  }

  @Test
  void allOtherTransactionsArePlainCallsOfTheRouter() {
    var warm = List.of(new AccessListEntry(APP, List.of()));
    assertRefused(
        wrap(OPEN, SPONSORED, call(APP, "serve(uint256[])", 32, 1, 1)), "call the router");
    assertRefused(wrap(OPEN, SPONSORED, SERVE.withAccessList(warm)), "only the binding");
    assertRefused(wrap(OPEN, SPONSORED, as(Transaction.Type.DYNAMIC_FEE, 1, SERVE)), "no value");
    assertRefused(wrap(as(Transaction.Type.ACCESS_LIST, 0, OPEN), SPONSORED, SERVE), "type 2");

    var check = BindingCheck.of(NETWORK, wrap(OPEN, SPONSORED, SERVE));
    assertThat(LegBinding.of(check, B, MAILBOX, ROUTER)).isInstanceOf(LegBinding.Valid.class);
    assertThat(LegBinding.of(check, B, MAILBOX, APP)).isInstanceOf(LegBinding.Invalid.class);
  }

  @Test
  void thereIsOneSponsoredTxAndNothingElseRunsAtItsHome() {
    var onB = SignedTransaction.sign(SPONSORED.body(), USER, B);
    assertRefused(wrap(SERVE, SPONSORED, SERVE), "lacks the xT's binding");
    assertRefused(
        home(OPEN, SPONSORED).add(A, WRAPPER, OPEN).add(B, WRAPPER, SERVE).sign(),
        "lacks the xT's binding");
    assertRefused(
        home(OPEN, SPONSORED).add(B, WRAPPER, OPEN).addSponsoredTx(B, onB).sign(),
        "accompanies a sponsored transaction");
  }

  @Test
  void neitherAnotherSponsoredTxNorALegOfAnotherXtReplacesIt() {
    var xt = wrap(OPEN, SPONSORED, SERVE);
    var swapped = List.of(xt.transactionsOn(A).getFirst(), sponsoredTx(call(APP, "burn()")).raw());
    var foreign = new XtBinding(Hash32.ZERO, Instant.EPOCH).attachTo(SPONSORED.body(), MAILBOX);

    assertRefused(
        new XtRequest(List.of(new TransactionRequest(A, swapped), xt.transactions().getLast())),
        "bound to another xT");
    assertRefused(wrap(OPEN, sponsoredTx(foreign), SERVE), "bound to another xT");
  }

  private static void assertRefused(XtRequest xt, String words) {
    assertThat(BindingCheck.of(NETWORK, xt))
        .isInstanceOfSatisfying(Refused.class, it -> assertThat(it.message()).contains(words));
  }

  private static XtRequest wrap(
      Transaction first, SignedTransaction sponsoredTx, Transaction... onB) {
    var xt = home(first, sponsoredTx);
    Stream.of(onB).forEach(it -> xt.add(B, WRAPPER, it));
    return xt.sign();
  }

  private static XtBuilder home(Transaction first, SignedTransaction sponsoredTx) {
    return new XtBuilder(NETWORK, MAILBOX, Instant.EPOCH)
        .add(A, WRAPPER, first)
        .addSponsoredTx(A, sponsoredTx);
  }

  private static SignedTransaction sponsoredTx(Transaction body) {
    return SignedTransaction.sign(body, USER, A);
  }

  private static Transaction as(Transaction.Type type, long wei, Transaction call) {
    return new Transaction(
        type,
        0,
        GAS,
        call.feeCap(),
        call.tipCap(),
        call.recipient(),
        Wei.of(wei),
        call.data(),
        List.of());
  }

  private static Transaction call(Address to, String function, long... words) {
    var selector = Bytes.of(Keccak256.hash(function.getBytes(US_ASCII))).slice(0, 4);
    var data =
        LongStream.of(words).mapToObj(it -> AbiWord.of(it).bytes()).reduce(selector, Bytes::concat);
    return Transaction.call(0, GAS, Wei.of(1), Wei.of(1), to, data);
  }
}
