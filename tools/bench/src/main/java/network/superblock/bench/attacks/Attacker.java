package network.superblock.bench.attacks;

import static java.util.Objects.requireNonNull;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.bench.network.Decisions;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.network.Submissions;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.PingPongContract;
import network.superblock.contracts.RollupDeployment;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.scp.LegBudget;

/** Runs each {@link Attack} on a devnet's first two rollups, and plays its honest newcomers. */
final class Attacker implements AutoCloseable {

  /** The attacker's xTs expire this long after their attack, so that the next one starts afresh. */
  static final Duration AFTERMATH = Duration.ofSeconds(4);

  static final int NEWCOMERS = 3;

  /** An established wallet has committed this many xTs like those of its attack. */
  private static final int HISTORY = 12;

  private static final long TELLTALE_GAS = HostilePrograms.GAS_IN_A_PLAN + 200_000;
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final ChainId A = Rollup.number(0).chain();
  private static final ChainId B = Rollup.number(1).chain();
  private static final Address PING_PONG =
      RollupDeployment.by(Accounts.owner().address()).pingPong();

  private final RollupClient client;
  private final Demos demos;
  private final SuperblockClient queue;
  private final Decisions decisions;
  private final NetworkId network;
  private final FreshKeys keys;
  private final Address chatter;
  private final Map<Attack, List<SigningKey>> wallets = new EnumMap<>(Attack.class);

  /** Funds the wallets, and deploys their contract. */
  Attacker(DevnetProcess devnet, RollupClient client) {
    this.client = client;
    this.demos = new Demos(devnet.sequencers(), new SecureRandom());
    this.queue = Submissions.connect(devnet.xtQueueService());
    this.decisions = new Decisions(devnet.kafka());
    this.network =
        new NetworkId(
            demos.rollup(A).call("superblock_getNetwork").required("networkId").asString());
    var count =
        Stream.of(Attack.values())
            .mapToInt(attack -> NEWCOMERS + (attack == Attack.UNFUNDED ? 0 : attack.wallets()))
            .sum();
    this.keys = FreshKeys.funded(count + 1, List.of(demos.rollup(A), demos.rollup(B)));
    for (var attack : Attack.values()) {
      Supplier<SigningKey> source = attack == Attack.UNFUNDED ? FreshKeys::unfunded : keys::next;
      wallets.put(attack, Stream.generate(source).limit(attack.wallets()).toList());
    }
    // A key's first contract has the same address on both rollups.
    var deployer = keys.next();
    var _ = deploy(A, deployer, HostilePrograms.writer(B));
    this.chatter = deploy(B, deployer, HostilePrograms.reader(A));
  }

  private Address deploy(ChainId chain, SigningKey key, Bytes code) {
    var creation = FreshKeys.running(Bytecode.creationOf(code), 500_000);
    var rollup = demos.rollup(chain);
    var hash = rollup.send(SignedTransaction.sign(creation, key, chain).raw());
    return rollup.awaitSuccess(hash).created().orElseThrow();
  }

  /**
   * Lets the wallets of {@link Attack#MESSAGES} commit, and pay for, the xTs of their attack. These
   * get too little gas to tell a plan from a block.
   */
  void establish() throws InterruptedException, ExecutionException, TimeoutException {
    for (var nonce = 0; nonce < HISTORY; nonce++) {
      var sent = new ArrayList<XtId>();
      for (var key : walletsOf(Attack.MESSAGES)) {
        sent.add(queue.submit(messages(demos.newXt(), key, nonce, LegBudget.GAS_USED)));
      }
      for (var xt : sent) {
        awaitCommit(xt);
      }
    }
  }

  /**
   * Lets the attack's wallets send in turns for this long. The queue refuses a wallet's xT while
   * the one before holds the nonce, so each wallet resends at its first turn after an abort.
   *
   * @return what became of the xTs, so that a harmless attack is not taken for a good defence
   */
  String run(Attack attack, Duration time) throws InterruptedException, ExecutionException {
    var end = Instant.now().plus(time);
    var deadline = end.plus(AFTERMATH);
    var sent = new ArrayList<Future<Optional<XtId>>>();
    try (var senders = Executors.newVirtualThreadPerTaskExecutor()) {
      for (var at = Instant.now(); at.isBefore(end); at = at.plus(attack.pause())) {
        Thread.sleep(Duration.between(Instant.now(), at));
        var turn = sent.size();
        Callable<Optional<XtId>> task = () -> submit(sign(attack, turn, deadline));
        sent.add(senders.submit(task));
      }
    }
    var admitted = new ArrayList<XtId>();
    for (var each : sent) {
      each.get().ifPresent(admitted::add);
    }
    return "of %d bad xTs, the queue admitted %d; they were started %d times, and %d committed%s"
        .formatted(
            sent.size(),
            admitted.size(),
            admitted.stream().mapToInt(decisions::runsOf).sum(),
            admitted.stream().filter(decisions::hasCommitted).count(),
            admitted.stream().findFirst().map(this::describeFirst).orElse(""));
  }

  private Optional<XtId> submit(XtRequest xt) {
    try {
      return Submissions.tryToSubmit(queue, xt) ? Optional.of(xt.id()) : Optional.empty();
    } catch (ApiException _) {
      // An attacker who gets no answer goes on.
      return Optional.empty();
    }
  }

  private String describeFirst(XtId xt) {
    var report = queue.xts().get(xt);
    var reason = report.reason();
    return "; the first is " + report.status() + (reason == null ? "" : ": " + reason.summary());
  }

  /** The turn goes into a gas limit, so that no xT is a copy of an earlier one. */
  private XtRequest sign(Attack attack, int turn, Instant deadline) {
    var xt = new XtBuilder(network, ChainSetup.ON_ROLLUPS.mailbox(), deadline);
    var key = walletsOf(attack).get(turn % attack.wallets());
    return switch (attack) {
      case MESSAGES -> messages(xt, key, HISTORY, TELLTALE_GAS + turn);
      case MODEXP ->
          running(xt, key, HostilePrograms.modexpBurner(client), LegBudget.GAS_LIMITS - turn);
      case UNFUNDED -> pingPong(xt, key, Wei.of(1L << 50));
      case TWO_FACED -> running(xt, key, HostilePrograms.twoFaced(), TELLTALE_GAS + turn);
    };
  }

  private XtRequest messages(XtBuilder xt, SigningKey key, long nonce, long gasOfReader) {
    var to = Optional.of(chatter);
    return xt.add(A, key, DevKey.unsigned(nonce, to, Bytes.EMPTY, 1_500_000))
        .add(B, key, DevKey.unsigned(nonce, to, Bytes.EMPTY, gasOfReader))
        .sign();
  }

  private static XtRequest running(XtBuilder xt, SigningKey key, Bytes program, long gas) {
    return xt.add(A, key, FreshKeys.running(program, gas))
        .add(B, key, FreshKeys.running(Bytes.EMPTY, 100_000))
        .sign();
  }

  private static XtRequest pingPong(XtBuilder xt, SigningKey key, Wei tip) {
    var session = AbiWord.of(key.address());
    var ping = PingPongContract.ping(B, PING_PONG, session, key.address().bytes());
    var pong = PingPongContract.pong(A, PING_PONG, session, key.address().bytes());
    return xt.add(A, key, Transaction.call(0, 500_000, tip.times(20), tip, PING_PONG, ping.input()))
        .add(B, key, Transaction.call(0, 500_000, tip.times(20), tip, PING_PONG, pong.input()))
        .sign();
  }

  /** Returns how long an honest wallet waits for its first commit; it gives up after a minute. */
  Duration timeOfANewcomer() throws InterruptedException, ExecutionException {
    var xt = pingPong(demos.newXt(), keys.next(), FreshKeys.GWEI);
    var begin = Instant.now();
    try {
      awaitCommit(queue.submit(xt));
    } catch (TimeoutException | ApiException.Refused _) {
      return PATIENCE;
    }
    return Duration.between(begin, Instant.now());
  }

  private void awaitCommit(XtId xt)
      throws InterruptedException, ExecutionException, TimeoutException {
    var decision = decisions.of(xt).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    if (!decision.isCommit()) {
      throw new IllegalStateException("a good xT ended with " + decision);
    }
  }

  private List<SigningKey> walletsOf(Attack attack) {
    return requireNonNull(wallets.get(attack));
  }

  @Override
  public void close() {
    decisions.close();
  }
}
