package network.superblock.xtqueue.domain.scheduler.planning;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;

/** Planning nodes for xTs in which the first rollup sends a request and the second one responds. */
public final class ToyRollups {

  /** Says what an xT does. */
  public enum Kind {
    ASKING,
    /** It asks, and each of its legs has two transactions. */
    APPROVING,
    /** Its request has 20 kB. */
    LARGE,
    /** It uses no message. */
    NO_MESSAGES,
    /** It raises a shared counter, and its request holds the value. */
    COUNTING,
    /** It counts and asks for nothing back, but its second leg fails. */
    COUNTING_THEN_FAILING,
    /** Its request holds the response that the xT before it got. */
    CHAINED,
    /** Its request holds its own response, so it never settles. */
    RESTLESS,
    FAILING,
    /** It offers a tip of 1 wei, which is enough only without a base fee. */
    CHEAP,
    /** It fails behind any other xT of its block. */
    NEEDING_TO_BE_FIRST,
    /** The node refuses any batch that holds it, unless it is alone and can be traced. */
    INVALID
  }

  private record Toy(Kind kind, MailboxHeader request, MailboxHeader response) {}

  public Wei baseFee = Wei.ZERO;

  /** The node refuses a round with more legs, including those of the draft. */
  public int maxLegs = Integer.MAX_VALUE;

  private final Map<XtId, Toy> toys = new HashMap<>();

  /** Makes an xT with this gas limit on each of its two rollups. */
  public XtRequest xt(Kind kind, long gas, ChainId asking, ChainId responding) {
    var number = toys.size();
    var tip = kind == Kind.CHEAP ? 1L : 0L;
    // An EIP-1559 transaction has its gas limit in the fifth field.
    var fields =
        RlpList.of(
            LongStream.of(0, number, tip, 1_000 * tip, gas).mapToObj(RlpString::of).toList());
    var transaction = Bytes.of((byte) 2).concat(fields.encoded());
    var leg = Collections.nCopies(kind == Kind.APPROVING ? 2 : 1, transaction);
    var xt =
        new XtRequest(
            Stream.of(asking, responding)
                .map(chain -> new TransactionRequest(chain, leg))
                .toList());
    var request = ToyLeg.header(asking, responding, number);
    toys.put(xt.id(), new Toy(kind, request, ToyLeg.header(responding, asking, number)));
    return xt;
  }

  /** Announces the next block of a rollup that makes one each second. */
  public static AnnouncedBlock blockAt(Instant now) {
    return blockAt(now, LegPolicy.DEFAULT, Wei.ZERO);
  }

  public static AnnouncedBlock blockAt(Instant now, LegPolicy policy, Wei baseFee) {
    var second = now.getEpochSecond();
    var dueIn = Duration.between(now, Instant.ofEpochSecond(second + 1));
    var nobody = Address.of(new byte[20]);
    return new AnnouncedBlock(
        new BlockRef(new BlockNumber(second), AbiWord.of(second + 1)),
        second + 1,
        60_000_000,
        nobody,
        Hash32.ZERO,
        baseFee,
        L1Fees.NONE,
        nobody,
        policy,
        dueIn,
        Collections.max(List.of(Duration.ZERO, dueIn.minusMillis(200))));
  }

  /** Runs all rounds of a batch. */
  public void run(BundlePlanner planner, Instant now) {
    for (var next = planner.next(now); next.isPresent(); next = planner.next(now)) {
      var round = next.get();
      if (round.draft().size() + round.legs().size() > maxLegs
          || round.legs().stream().anyMatch(leg -> toy(leg.xt()).kind() == Kind.INVALID)) {
        if (round.legs().size() == 1 && round.draft().isEmpty()) {
          var traced = new Failed(new VoteRefusal(VoteRefusal.Cause.INVALID_TRANSACTION, ""));
          planner.recordResults(round, List.of(new SimulatedLeg(traced, List.of(), true)));
        } else {
          planner.refused(round);
        }
        continue;
      }
      var state = new State(round.chain());
      round.draft().forEach(leg -> state.run(toy(leg.xt()), leg.inbox()));
      planner.recordResults(
          round, round.legs().stream().map(leg -> state.run(toy(leg.xt()), leg.inbox())).toList());
    }
  }

  /** Runs all rounds of one xT. */
  public void run(XtId xt, Planner planner) {
    for (var next = planner.next(); next.isPresent(); next = planner.next()) {
      planner.recordResult(
          next.get(), new State(next.get().chain()).run(toy(xt), next.get().inbox()));
    }
  }

  private Toy toy(XtId xt) {
    return requireNonNull(toys.get(xt));
  }

  private final class State {
    private final ChainId chain;
    private long counter;
    private Bytes lastResponse = Bytes.EMPTY;
    private int legs;

    State(ChainId chain) {
      this.chain = chain;
    }

    SimulatedLeg run(Toy toy, List<MailboxMessage> inbox) {
      var result =
          toy.kind() == Kind.NO_MESSAGES
              ? new Succeeded(List.of())
              : chain.equals(toy.request().source()) ? ask(toy, inbox) : respond(toy, inbox);
      legs++;
      return ToyLeg.respond(result, new Round(chain, new TreeSet<>(), inbox, false));
    }

    private SimulationResult ask(Toy toy, List<MailboxMessage> inbox) {
      var data =
          switch (toy.kind()) {
            case COUNTING, COUNTING_THEN_FAILING -> AbiWord.of(++counter).bytes();
            case CHAINED -> lastResponse;
            case RESTLESS -> inbox.isEmpty() ? Bytes.EMPTY : inbox.getFirst().data();
            case LARGE -> Bytes.of(new byte[20_000]);
            default -> Bytes.EMPTY;
          };
      var request = new MailboxMessage(toy.request(), data);
      if (toy.kind() == Kind.COUNTING_THEN_FAILING) {
        return new Succeeded(List.of(new MailboxAccess.Written(request)));
      }
      if (inbox.isEmpty()) {
        return new MissingMessage(toy.response(), List.of(request));
      }
      lastResponse = inbox.getFirst().data();
      return new Succeeded(
          List.of(
              new MailboxAccess.Written(request), new MailboxAccess.Consumed(inbox.getFirst())));
    }

    private SimulationResult respond(Toy toy, List<MailboxMessage> inbox) {
      if (toy.kind() == Kind.CHEAP && !baseFee.equals(Wei.ZERO)) {
        return new Failed(new VoteRefusal(VoteRefusal.Cause.TIPS_TOO_LOW, ""));
      }
      if (toy.kind() == Kind.FAILING
          || toy.kind() == Kind.INVALID
          || toy.kind() == Kind.COUNTING_THEN_FAILING
          || (toy.kind() == Kind.NEEDING_TO_BE_FIRST && legs > 0)) {
        return new Failed(new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, ""));
      }
      if (inbox.isEmpty()) {
        return new MissingMessage(toy.request(), List.of());
      }
      var response =
          new MailboxMessage(toy.response(), Keccak256.hash(inbox.getFirst().data()).bytes());
      return new Succeeded(
          List.of(
              new MailboxAccess.Consumed(inbox.getFirst()), new MailboxAccess.Written(response)));
    }
  }
}
