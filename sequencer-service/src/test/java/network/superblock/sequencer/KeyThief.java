package network.superblock.sequencer;

import static network.superblock.sequencer.PingPongXts.PEER;
import static network.superblock.sequencer.TestRollup.COORDINATOR;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.RelayContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;

/** Holds the coordinator's key of a rollup, and signs transactions with a high tip. */
record KeyThief(TestRollup rollup) {

  private static final Bytes LABEL = Bytes.fromHex("01");

  /** Returns the input of a {@code begin} in the next block, whose message nobody has sent. */
  Bytes inventedBegin() {
    var header =
        new MailboxHeader(PEER, rollup.chain(), rollup.relay(), rollup.relay(), Hash32.ZERO, LABEL);
    return MailboxContract.begin(
        rollup.client().head().number().next(),
        new XtId(Hash32.ZERO),
        Set.of(PEER),
        List.of(new MailboxMessage(header, Bytes.EMPTY)));
  }

  /** Signs that {@code begin}, and a call that makes a contract act on its message. */
  List<Bytes> theft() {
    var nonce = nonceOf(COORDINATOR);
    var serve = RelayContract.receiveAll(PEER, rollup.relay(), Hash32.ZERO, List.of(LABEL));
    return List.of(
        call(nonce, rollup.mailbox(), inventedBegin()), call(nonce + 1, rollup.relay(), serve));
  }

  /** Signs a call of the coordinator's own code, which does not name the mailbox. */
  Bytes callToItself() {
    return call(nonceOf(COORDINATOR), COORDINATOR.address(), inventedBegin());
  }

  /** Lets another sender give the coordinator's account code (EIP-7702). */
  Bytes delegationBy(SigningKey sender) {
    var consent =
        Authorization.sign(rollup.chain(), rollup.relay(), nonceOf(COORDINATOR), COORDINATOR);
    var body =
        new Transaction(
            Transaction.Type.SET_CODE,
            nonceOf(sender),
            100_000,
            TestLegs.FEE,
            TestLegs.FEE,
            Optional.of(sender.address()),
            Wei.ZERO,
            Bytes.EMPTY,
            List.of(),
            List.of(consent));
    return SignedTransaction.sign(body, sender, rollup.chain()).raw();
  }

  private Bytes call(long nonce, Address to, Bytes input) {
    var body = Transaction.call(nonce, 500_000, TestLegs.FEE, TestLegs.FEE, to, input);
    return SignedTransaction.sign(body, COORDINATOR, rollup.chain()).raw();
  }

  private long nonceOf(SigningKey key) {
    return Hex.quantity(
        rollup.client().read("eth_getTransactionCount", key.address().toString(), "latest"));
  }
}
