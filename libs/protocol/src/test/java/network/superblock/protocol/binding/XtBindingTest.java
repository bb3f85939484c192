package network.superblock.protocol.binding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.AccessListEntry;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.BindingCheck.Bound;
import network.superblock.protocol.binding.BindingCheck.Fault;
import network.superblock.protocol.binding.BindingCheck.Refused;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.Test;

/** viem computed the hashes, transactions and signatures that these tests compare with. */
class XtBindingTest {

  private static final NetworkId NETWORK = new NetworkId("devnet");
  private static final ChainId A = new ChainId(77777);
  private static final ChainId B = new ChainId(88888);
  private static final ChainId C = new ChainId(99999);
  private static final SigningKey ALICE = SigningKey.fromHex("46".repeat(32));
  private static final SigningKey BOB = SigningKey.fromHex("47".repeat(32));
  private static final Address TO = Address.fromHex("35".repeat(20));
  private static final Address MAILBOX = Address.fromHex("11".repeat(20));
  private static final Instant DEADLINE = Instant.ofEpochSecond(1_800_000_000);
  private static final Hash32 VECTOR =
      Hash32.fromHex("0x875efd9eb1329dab54495299b48917ce44747e52e3a823fa6d608328e31d3667");

  private final XtBuilder swap =
      builder()
          .add(A, ALICE, call(0))
          .add(A, ALICE, call(1))
          .add(B, BOB, call(0))
          .add(B, BOB, call(1));
  private final List<Bytes> onA = swap.sign().transactionsOn(A);
  private final List<Bytes> onB = swap.sign().transactionsOn(B);

  @Test
  void computesTheVectorOfTheProtocolPage() {
    var xt = builder().add(A, ALICE, call(0)).add(B, BOB, call(0)).sign();

    var bound = (Bound) BindingCheck.of(NETWORK, xt);

    assertThat(bound.binding()).isEqualTo(new XtBinding(VECTOR, DEADLINE));
    assertThat(bound.signers()).containsExactly(ALICE.address(), BOB.address());
    assertThat(call(0).signingHash(A))
        .hasToString("0xf3d4b8917be6b2e34f1b8ef1c273054d81705ec42c258055832920e5dc8be894");
    assertThat(call(0).signingHash(B))
        .hasToString("0xc8e45567148b2c4d5a507e10598bb554c21282c9fb974e079c235c319c5ec460");
  }

  @Test
  void readsTheHashThatATransactionClaims() {
    var xt = builder().add(A, ALICE, call(0)).add(B, BOB, call(0)).sign();

    assertThat(XtBinding.hashClaimedBy(xt.transactionsOn(A).getFirst())).contains(VECTOR);
    assertThat(XtBinding.hashClaimedBy(SignedTransaction.sign(call(0), ALICE, A).raw())).isEmpty();
    assertThat(XtBinding.hashClaimedBy(Bytes.fromHex("02c0"))).isEmpty();
  }

  @Test
  void bindsAccessListAndSetCodeTransactionsAsViemDoes() {
    var two = Wei.of(2);
    var listed =
        new Transaction(
            Transaction.Type.ACCESS_LIST,
            0,
            100_000,
            two,
            two,
            Optional.of(TO),
            Wei.ZERO,
            Bytes.EMPTY,
            List.of(new AccessListEntry(TO, List.of(AbiWord.of(1)))));

    var xt = builder().add(A, ALICE, listed).add(B, BOB, setCode(TO)).sign();

    assertThat(xt.transactionsOn(B))
        .containsExactly(
            Bytes.fromHex(
                "0x04f9012383015b38800102830186a09435353535353535353535353535353535353535358080f8"
                    + "5bf859941111111111111111111111111111111111111111f842a0a21d696c60c35c1effb8dc173f"
                    + "a1bc4e41e69c88146e0db17bb0cbe2e808b774a00000000000000000000000000000000000000000"
                    + "00000000000000006b49d200f85ff85d83015b389435353535353535353535353535353535353535"
                    + "350201a02c767016a234fda16c884ac9029366f4e365b56f5b9bdb63b699cb5d522d467ba01f6b03"
                    + "19cca3d2f0111661f3b3c0a0bfb71e1f171376368df33906413f3f1d3701a06ce3bb0824f5d4bec7"
                    + "b3e78b4769f34af1d399e661f228597f60b7ec2e7eb8d7a0705935e9df8706519bdb46723f1f0f8f"
                    + "c06ecb6aa8072d0f6086253c07ff0532"));
    assertThat(BindingCheck.of(NETWORK, xt)).isInstanceOf(Bound.class);
  }

  @Test
  void refusesEveryOtherSelectionOrOrderOfTheSameTransactions() {
    var third = builder().add(C, BOB, call(0)).add(A, BOB, call(0)).sign().transactionsOn(C);
    var withoutBobsPayment = xt(onA, onB.subList(0, 1));
    var others =
        List.of(
            withoutBobsPayment,
            xt(onA.subList(1, 2), onB),
            xt(onA.reversed(), onB),
            xt(onA, List.of(onB.get(0), onB.get(1), onB.get(1))),
            new XtRequest(List.of(leg(B, onB), leg(A, onA))),
            new XtRequest(List.of(leg(A, onA), leg(B, onB), leg(C, third))));

    assertThat(BindingCheck.of(NETWORK, xt(onA, onB))).isInstanceOf(Bound.class);
    others.forEach(other -> assertUnbound(other, "bound to another xT"));
  }

  @Test
  void refusesALegThatItsPartnerHasBoundToAnotherXt() {
    var cheat = builder().add(A, ALICE, call(0)).add(A, ALICE, call(1)).add(B, BOB, call(0)).sign();

    assertUnbound(xt(onA, cheat.transactionsOn(B)), "0 of chain 77777 is bound to another xT");
  }

  @Test
  void refusesTheSameFieldsFromAnotherSender() {
    var forged = SignedTransaction.sign(swap.binding().attachTo(call(1), MAILBOX), ALICE, B).raw();

    assertUnbound(xt(onA, List.of(onB.getFirst(), forged)), "bound to another xT");
  }

  @Test
  void refusesAnXtOfAnotherNetwork() {
    assertThat(BindingCheck.of(new NetworkId("mainnet"), swap.sign())).isInstanceOf(Refused.class);
  }

  @Test
  void theHashCoversEverySignedField() {
    var one = Wei.of(1);
    var two = Wei.of(2);
    var to = Optional.of(TO);
    var none = Bytes.EMPTY;
    var type = Transaction.Type.DYNAMIC_FEE;
    var variants =
        List.of(
            call(0),
            call(1),
            Transaction.call(0, 100_001, two, one, TO, none),
            Transaction.call(0, 100_000, one, one, TO, none),
            Transaction.call(0, 100_000, two, two, TO, none),
            Transaction.call(0, 100_000, two, one, MAILBOX, none),
            Transaction.call(0, 100_000, two, one, TO, Bytes.fromHex("00")),
            new Transaction(type, 0, 100_000, two, one, to, one, none, List.of()),
            new Transaction(
                Transaction.Type.ACCESS_LIST, 0, 100_000, two, two, to, Wei.ZERO, none, List.of()),
            call(0).withAccessList(List.of(new AccessListEntry(TO, List.of()))),
            setCode(TO),
            setCode(MAILBOX));

    assertThat(variants)
        .map(body -> builder().add(A, ALICE, call(0)).add(B, BOB, body).binding())
        .doesNotHaveDuplicates();
  }

  @Test
  void refusesAnEntryOfTheWrongForm() {
    var hash = swap.binding().hash();
    var time = AbiWord.of(DEADLINE.getEpochSecond());
    var entry = entry(hash, time);
    var wrapsAround = Hash32.fromHex("01" + time.bytes().toHex().substring(2));

    assertUnbound(withLastAccessList(), "1 of chain 88888 lacks the xT's binding");
    assertUnbound(withLastAccessList(entry(hash)), "lacks");
    assertUnbound(withLastAccessList(entry(hash, time, time)), "lacks");
    assertUnbound(withLastAccessList(entry, new AccessListEntry(TO, List.of())), "lacks");
    assertUnbound(withLastAccessList(new AccessListEntry(TO, entry.storageKeys())), "lacks");
    assertUnbound(withLastAccessList(entry, entry), "more than once");
    assertUnbound(withLastAccessList(entry(time, hash)), "has no deadline");
    assertUnbound(withLastAccessList(entry(hash, wrapsAround)), "has no deadline");
    assertUnbound(withLastAccessList(entry(hash, AbiWord.of(Long.MAX_VALUE))), "has no deadline");
    assertUnbound(withLastAccessList(entry(hash, AbiWord.of(1_800_000_001))), "another xT");
  }

  @Test
  void refusesLegacyBlobAndForeignTransactions() {
    var two = Wei.of(2);
    var legacy =
        new Transaction(
            Transaction.Type.LEGACY,
            0,
            21_000,
            two,
            two,
            Optional.of(TO),
            two,
            Bytes.EMPTY,
            List.of());
    var blob = Bytes.of((byte) 3).concat(onB.getFirst().slice(1, onB.getFirst().size()));

    assertUnbound(xt(onA, List.of(SignedTransaction.sign(legacy, BOB, B).raw())), "legacy");
    assertThat(refusal(xt(onA, List.of(blob))).fault()).isEqualTo(Fault.MALFORMED);
    assertThat(refusal(xt(onA, onA)).fault()).isEqualTo(Fault.WRONG_CHAIN);
  }

  @Test
  void refusesEntriesUnderAnotherAddressThanTheRollupsMailbox() {
    var bound = (Bound) BindingCheck.of(NETWORK, swap.sign());

    assertThat(bound.checkAddresses(B, MAILBOX, TO)).isEmpty();
    assertThat(bound.checkAddresses(B, TO, TO)).map(Refused::fault).contains(Fault.UNBOUND);
  }

  @Test
  void theDeadlineItselfIsInTime() {
    var binding = swap.binding();

    assertThat(binding.hasExpiredAt(DEADLINE)).isFalse();
    assertThat(binding.hasExpiredAt(DEADLINE.plusMillis(1))).isTrue();
    assertThat(binding.isTooFarFrom(DEADLINE.minusSeconds(3600))).isFalse();
    assertThat(binding.isTooFarFrom(DEADLINE.minusSeconds(3601))).isTrue();
  }

  @Test
  void aCancellationIsAnOrdinarySignedMessage() {
    var viem =
        Bytes.fromHex(
            "0x7812fe4e6521b8ea8d993e4b2d8ca3c5632f9926b5a686c143d479991e5baa7e7532dbd7e8e185"
                + "d86e08b68efe37a4c2dbdf0eee7d47bc2a673ae67a70e021cb1c");

    assertThat(CancellationSignature.sign(VECTOR, ALICE).bytes()).isEqualTo(viem);
    assertThat(new CancellationSignature(viem).signerFor(VECTOR)).contains(ALICE.address());
    assertThat(new CancellationSignature(viem).signerFor(Hash32.ZERO))
        .isNotEqualTo(Optional.of(ALICE.address()));
    assertThat(new CancellationSignature(viem.slice(0, 64)).signerFor(VECTOR)).isEmpty();
    assertThat(new CancellationSignature(Bytes.of(new byte[65])).signerFor(VECTOR)).isEmpty();
  }

  /** Returns the swap after Bob has signed his last transaction with this access list. */
  private XtRequest withLastAccessList(AccessListEntry... entries) {
    var changed = SignedTransaction.sign(call(1).withAccessList(List.of(entries)), BOB, B);
    return xt(onA, List.of(onB.getFirst(), changed.raw()));
  }

  private static void assertUnbound(XtRequest xt, String words) {
    assertThat(refusal(xt).fault()).isEqualTo(Fault.UNBOUND);
    assertThat(refusal(xt).message()).contains(words);
  }

  private static Refused refusal(XtRequest xt) {
    var check = BindingCheck.of(NETWORK, xt);
    assertThat(check).isInstanceOf(Refused.class);
    return (Refused) check;
  }

  private static AccessListEntry entry(Hash32... keys) {
    return new AccessListEntry(MAILBOX, List.of(keys));
  }

  private static XtRequest xt(List<Bytes> onA, List<Bytes> onB) {
    return new XtRequest(List.of(leg(A, onA), leg(B, onB)));
  }

  private static TransactionRequest leg(ChainId chain, List<Bytes> transactions) {
    return new TransactionRequest(chain, transactions);
  }

  private static XtBuilder builder() {
    return new XtBuilder(NETWORK, MAILBOX, DEADLINE);
  }

  private static Transaction call(long nonce) {
    return Transaction.call(nonce, 100_000, Wei.of(2), Wei.of(1), TO, Bytes.EMPTY);
  }

  private static Transaction setCode(Address delegate) {
    return new Transaction(
        Transaction.Type.SET_CODE,
        0,
        100_000,
        Wei.of(2),
        Wei.of(1),
        Optional.of(TO),
        Wei.ZERO,
        Bytes.EMPTY,
        List.of(),
        List.of(Authorization.sign(B, delegate, 2, BOB)));
  }
}
