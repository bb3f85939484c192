package network.superblock.simulator.world;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.simulator.Dice;
import network.superblock.simulator.ethereum.Call;
import network.superblock.simulator.ethereum.Op;
import network.superblock.simulator.ethereum.Transaction;
import network.superblock.simulator.ethereum.Transactions;

/** The cross-rollup transactions that users think of. */
public enum XtKind {
  /** No messages at all. */
  NO_MESSAGES,
  /** One writes, the other reads. */
  ONE_WAY,
  /** A true cycle: each needs the other's message. */
  PING_PONG,
  /** Back and forth several times. */
  DEEP,
  /** Each reads from the one before and writes to the next. */
  RING,
  /** Several transactions on each chain. */
  LONG,
  /** One burns tokens, the other mints as many. */
  BRIDGE,
  /** Sends a shared counter and waits for a response, so its message changes in a bundle. */
  HOT,
  /** Sends a shared counter round a ring, so each message changes with the one before. */
  HOT_RING,
  /**
   * Each request depends on the response to the xT before, so each one costs a plan more rounds.
   */
  CHAINED,
  /** Raises the shared counter only in a block, so the hot xTs behind it leave their plan. */
  GRIEFING,
  /** Does the same without a log, so no sequencer can name it. */
  GRIEFING_QUIETLY,
  /** One leg has the highest gas limits, and for half a minute its trials outlast a block. */
  SLOW_IN_BLOCK,
  /** One leg fails. */
  REVERTING,
  /** One leg succeeds in every plan, and fails in every block. */
  FAILING_IN_BLOCK,
  /** Its messages never settle. */
  RESTLESS,
  /** Passes 32 messages, which takes a plan without seeds 33 rounds. */
  LONG_CONVERSATION,
  /** A write that nobody reads. */
  UNREAD,
  /** Reads in another order than written. */
  OUT_OF_ORDER,
  /** Each waits for the other to begin. */
  DEADLOCK,
  /** Waits for a message that nobody writes. */
  NEVER_SENT,
  /** Writes to a chain that takes no part. */
  STRAY_WRITE,
  /** Reads from a chain that takes no part. */
  STRAY_READ,
  BINARY_LABEL,
  /** Reports a delivered message as missing. */
  PRETENDING,
  /** One leg's gas limit is over its budget. */
  OVER_BUDGET,
  /** Its messages differ from block to block, so each leg fits only the block of its vote. */
  TELLING_HEIGHT,
  /** A transaction's nonce is too low. */
  WRONG_NONCE,
  /** Its signers did not sign it as a whole, and a dishonest queue offers it. */
  UNBOUND,
  /** Its deadline has passed, and a dishonest queue offers it. */
  LATE,
  /** Mints twice for one message. */
  MINTING_TWICE,
  /** Pays no tip on one chain. */
  WITHOUT_TIP,
  /** Writes more than a leg may receive. */
  OVERSIZED,
  /** Burns more tokens than there are. */
  TOO_POOR;

  private static final Bytes DATA = Bytes.fromHex("da7a");
  private static final Bytes TOO_MUCH = Bytes.of(new byte[InboxLimits.MAX_BYTES]);
  private static final ChainId STRANGER = new ChainId(424242);
  private static final int FIRST_ACCOUNT = 1_000_000;
  private static final long GAS = 300_000;

  /** Whether nothing but an accident can keep it from committing. */
  public boolean isGood() {
    return switch (this) {
      case NO_MESSAGES,
          ONE_WAY,
          PING_PONG,
          DEEP,
          RING,
          LONG,
          BRIDGE,
          HOT,
          HOT_RING,
          CHAINED,
          GRIEFING,
          GRIEFING_QUIETLY ->
          true;
      case REVERTING,
          SLOW_IN_BLOCK,
          FAILING_IN_BLOCK,
          RESTLESS,
          LONG_CONVERSATION,
          UNREAD,
          OUT_OF_ORDER,
          DEADLOCK,
          NEVER_SENT,
          STRAY_WRITE,
          STRAY_READ,
          BINARY_LABEL,
          PRETENDING,
          OVER_BUDGET,
          TELLING_HEIGHT,
          WRONG_NONCE,
          UNBOUND,
          LATE,
          MINTING_TWICE,
          WITHOUT_TIP,
          OVERSIZED,
          TOO_POOR ->
          false;
    };
  }

  boolean mayCommit() {
    return isGood() || this == SLOW_IN_BLOCK || this == TELLING_HEIGHT || this == LONG_CONVERSATION;
  }

  /**
   * A request of this kind.
   *
   * @param number unlike every other's
   */
  public XtRequest request(int number, List<ChainId> chains, Dice dice, Transactions transactions) {
    return request(
        number, Transaction.account(FIRST_ACCOUNT + number), 0, chains, dice, transactions);
  }

  /** A request of this kind from a wallet that has this next nonce on all the chains. */
  XtRequest request(
      int number,
      Address sender,
      long nonce,
      List<ChainId> chains,
      Dice dice,
      Transactions transactions) {
    var members = new ArrayList<>(chains);
    while (members.size() > (this == RING || this == HOT_RING ? 3 : 2)) {
      members.remove(dice.between(0, members.size() - 1));
    }
    if (dice.chance(0.5)) {
      Collections.reverse(members);
    }
    var legs = new ArrayList<TransactionRequest>();
    for (var i = 0; i < members.size(); i++) {
      legs.add(
          new TransactionRequest(
              members.get(i), leg(number, sender, nonce, members, i, transactions)));
    }
    return new XtRequest(legs);
  }

  private List<Bytes> leg(
      int number,
      Address sender,
      long first,
      List<ChainId> members,
      int position,
      Transactions transactions) {
    var signed = new ArrayList<Bytes>();
    for (var part = 0; part < (this == LONG ? 2 : 1); part++) {
      var call = new Call.Script(number, ops(members, position, part));
      var nonce = first + (this == WRONG_NONCE && position == 1 ? -1 : part);
      var gas = position == 1 ? gasOfSecondLeg() : GAS;
      var transaction =
          this == WITHOUT_TIP && position == 1
              ? new Transaction(sender, nonce, GAS, call, Wei.ZERO)
              : new Transaction(sender, nonce, gas, call);
      signed.add(transactions.sign(transaction));
    }
    return signed;
  }

  private long gasOfSecondLeg() {
    return switch (this) {
      case OVER_BUDGET -> LegBudget.GAS_LIMITS + 1;
      case SLOW_IN_BLOCK -> LegBudget.GAS_LIMITS;
      default -> GAS;
    };
  }

  private List<Op> ops(List<ChainId> members, int position, int part) {
    var isFirst = position == 0;
    var next = members.get((position + 1) % members.size());
    var last = members.get((position + members.size() - 1) % members.size());
    return switch (this) {
      case NO_MESSAGES, UNBOUND, LATE -> List.of();
      case ONE_WAY -> isFirst ? List.of(write(next, "M")) : List.of(read(last, "M"));
      case PING_PONG -> pingPong(isFirst, next, 1);
      case RESTLESS -> List.of(new Op.Echo(next, label("E")));
      case LONG_CONVERSATION -> pingPong(isFirst, next, 16);
      case DEEP -> pingPong(isFirst, next, 4);
      case BRIDGE ->
          List.of(isFirst ? new Op.Burn(next, label("B"), 10) : new Op.Mint(last, label("B")));
      case TOO_POOR ->
          List.of(isFirst ? new Op.Burn(next, label("B"), 5_000) : new Op.Mint(last, label("B")));
      case TELLING_HEIGHT ->
          isFirst
              ? List.of(new Op.WriteHeight(next, label("H")), read(last, "M"))
              : List.of(read(last, "H"), new Op.WriteHeight(next, label("M")));
      case HOT ->
          isFirst
              ? List.of(new Op.WriteCount(next, label("C")), read(last, "M"))
              : List.of(read(last, "C"), write(next, "M"));
      case HOT_RING, CHAINED -> {
        var send = new Op.WriteCount(next, label("C"));
        var take = new Op.ReadCount(last, label("C"));
        yield isFirst
            ? List.of(send, this == CHAINED ? take : read(last, "C"))
            : List.of(take, send);
      }
      case MINTING_TWICE ->
          isFirst
              ? List.of(new Op.Burn(next, label("B"), 10))
              : List.of(new Op.Mint(last, label("B")), new Op.Mint(last, label("B")));
      case OVERSIZED ->
          List.of(isFirst ? new Op.Write(next, label("M"), TOO_MUCH) : read(last, "M"));
      case WRONG_NONCE, WITHOUT_TIP, OVER_BUDGET ->
          isFirst ? List.of(write(next, "M")) : List.of(read(last, "M"));
      case RING ->
          isFirst
              ? List.of(write(next, "R"), read(last, "R"))
              : List.of(read(last, "R"), write(next, "R"));
      case LONG ->
          isFirst ? List.of(write(next, "L" + part)) : part == 0 ? longReads(last) : List.of();
      case REVERTING ->
          isFirst ? List.of(write(next, "M")) : List.of(read(last, "M"), new Op.Revert());
      case FAILING_IN_BLOCK ->
          isFirst
              ? List.of(write(next, "M"))
              : List.of(read(last, "M"), new Op.InBlock(new Op.Revert()));
      case GRIEFING ->
          List.of(isFirst ? write(next, "M") : read(last, "M"), new Op.InBlock(new Op.Count()));
      case GRIEFING_QUIETLY ->
          List.of(
              isFirst ? write(next, "M") : read(last, "M"), new Op.InBlock(new Op.CountQuietly()));
      case SLOW_IN_BLOCK ->
          isFirst ? List.of(write(next, "M")) : List.of(read(last, "M"), new Op.Stall());
      case UNREAD -> isFirst ? List.of(write(next, "M")) : List.of();
      case OUT_OF_ORDER ->
          isFirst
              ? List.of(write(next, "1"), write(next, "2"))
              : List.of(read(last, "2"), read(last, "1"));
      case DEADLOCK -> List.of(read(last, "D"), write(next, "D"));
      case NEVER_SENT -> isFirst ? List.of() : List.of(read(last, "M"));
      case STRAY_WRITE ->
          isFirst ? List.of(write(next, "M"), write(STRANGER, "M")) : List.of(read(last, "M"));
      case STRAY_READ -> isFirst ? List.of(read(STRANGER, "M")) : List.of();
      case BINARY_LABEL ->
          isFirst ? List.of(new Op.Write(next, Bytes.fromHex("ff"), DATA)) : List.of();
      case PRETENDING ->
          isFirst
              ? List.of(write(next, "M"))
              : List.of(read(last, "M"), new Op.FakeMissingMessage(last, label("M")));
    };
  }

  static List<Op> pingPong(boolean isFirst, ChainId peer, int rounds) {
    var ops = new ArrayList<Op>();
    for (var round = 0; round < rounds; round++) {
      if (isFirst) {
        ops.add(write(peer, "PING" + round));
      }
      ops.add(read(peer, (isFirst ? "PONG" : "PING") + round));
      if (!isFirst) {
        ops.add(write(peer, "PONG" + round));
      }
    }
    return ops;
  }

  private static List<Op> longReads(ChainId from) {
    return List.of(read(from, "L0"), read(from, "L1"));
  }

  private static Op write(ChainId to, String label) {
    return new Op.Write(to, label(label), DATA);
  }

  private static Op read(ChainId from, String label) {
    return new Op.Read(from, label(label));
  }

  private static Bytes label(String text) {
    return Bytes.of(text.getBytes(UTF_8));
  }
}
