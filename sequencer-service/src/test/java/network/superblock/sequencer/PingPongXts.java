package network.superblock.sequencer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.contracts.PingPongContract;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding.Decoded;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.XtRequest;

/** xTs of one real rollup with a peer that has no sequencer: a test says what it would say. */
final class PingPongXts {

  static final ChainId PEER = new ChainId(70_000);

  private static final Bytes HELLO = Bytes.of("hello".getBytes(UTF_8));
  private static final Bytes PING = Bytes.of("PING".getBytes(UTF_8));
  private static final Bytes PONG = Bytes.of("PONG".getBytes(UTF_8));
  private static final AtomicInteger SESSIONS = new AtomicInteger();

  private PingPongXts() {}

  /** An xT that the rollup votes for if it comes with its {@link #planOf plan}. */
  static XtRequest next(TestRollup rollup) {
    var session = Hash32.fromHex("%064x".formatted(SESSIONS.incrementAndGet()));
    var ping = PingPongContract.ping(PEER, rollup.pingPong(), session, HELLO).input();
    var leg = rollup.leg(TestRollup.ALICE, rollup.pingPong(), ping).body();
    // The peer's transaction never runs, so its data can hold the session.
    var there =
        Transaction.call(0, 100_000, Wei.ZERO, Wei.ZERO, rollup.pingPong(), session.bytes());
    return rollup
        .newXt()
        .add(rollup.chain(), TestRollup.ALICE, leg)
        .add(PEER, TestRollup.ALICE, there)
        .sign();
  }

  /** Lists the xT's messages, as a planner would find them. */
  static List<MailboxMessage> planOf(XtRequest xt, TestRollup rollup) {
    var pong = pongTo(xt, rollup);
    var session = pong.header().session();
    var ping =
        new MailboxHeader(
            rollup.chain(), PEER, rollup.pingPong(), rollup.pingPong(), session, PING);
    return List.of(new MailboxMessage(ping, HELLO), pong);
  }

  /** The peer's response. */
  static MailboxMessage pongTo(XtRequest xt, TestRollup rollup) {
    // The peer's transaction is nothing but the session.
    var there = (Decoded) new TransactionDecoder(PEER).decode(xt.transactionsOn(PEER).getFirst());
    var session = new Hash32(there.transaction().body().data());
    return new MailboxMessage(
        new MailboxHeader(
            PEER, rollup.chain(), rollup.pingPong(), rollup.pingPong(), session, PONG),
        HELLO);
  }
}
