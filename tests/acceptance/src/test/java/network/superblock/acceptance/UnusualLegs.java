package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import network.superblock.acceptance.SmartAccounts.Account;
import network.superblock.acceptance.SmartAccounts.Call;
import network.superblock.bench.rollups.Fixtures;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.MailboxView;
import network.superblock.contracts.PingPongContract;
import network.superblock.contracts.node.MinedTransaction;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.DynamicTest;
import org.web3j.crypto.ContractUtils;

/**
 * Sends PingPongs whose messages are hard to plan. Each kind has a new wallet. After its first xT
 * it earns reputation, so that two more with consecutive nonces can share a batch.
 */
final class UnusualLegs {

  private static final Address MAILBOX = RollupView.CONTRACTS.mailbox();
  private static final Address PING_PONG = RollupView.CONTRACTS.pingPong();
  private static final Wei FUNDS = Wei.of(5_000_000_000_000_000_000L);
  private static final long GAS = 1_000_000;
  private static final Executor THREADS = Thread::startVirtualThread;

  private record Calls(Call onA, Call onB) {}

  private final TestDevnet network;
  private final NodeClient a;
  private final NodeClient b;

  UnusualLegs(TestDevnet network) {
    this.network = network;
    this.a = network.demos().rollup(A);
    this.b = network.demos().rollup(B);
  }

  /** Starts all kinds at once, because they mostly wait for blocks. Each has its own test. */
  List<DynamicTest> allCommit() {
    var kinds = new LinkedHashMap<String, Consumer<DevKey>>();
    kinds.put("plain calls", user -> through(user, (_, _) -> (to, in, _) -> new Call(to, in)));
    kinds.put("Multicall3", user -> through(user, (_, _) -> SmartAccounts.multicall()));
    kinds.put(
        "a Safe that hides the miss",
        user -> through(user, (rollup, owner) -> SmartAccounts.safe(rollup, owner, 0)));
    kinds.put(
        "a Safe that catches the miss",
        user -> through(user, (rollup, owner) -> SmartAccounts.safe(rollup, owner, 400_000)));
    kinds.put("an EntryPoint", user -> through(user, SmartAccounts::entryPoint));
    kinds.put("a factory creates the sender", this::createdByAFactory);
    kinds.put("the leg creates the sender", this::createdByTheLeg);
    kinds.put("a message holds the block's time", this::timed);

    fund(kinds.keySet().stream().map(DevKey::named).toList());
    var tests = new ArrayList<DynamicTest>();
    kinds.forEach((name, kind) -> {
      var run = CompletableFuture.runAsync(() -> kind.accept(DevKey.named(name)), THREADS);
      tests.add(dynamicTest(name, run::join));
    });
    return tests;
  }

  private void fund(List<DevKey> users) {
    var payer = Accounts.user(9).signingKey();
    var last = new LinkedHashMap<NodeClient, Hash32>();
    for (var rollup : List.of(a, b)) {
      var nonce = rollup.nextNonce(payer.address());
      for (var user : users) {
        var to = Optional.of(user.address());
        var fees = DevKey.unsigned(nonce++, to, Bytes.EMPTY, 21_000);
        var payment =
            new Transaction(
                fees.type(),
                fees.nonce(),
                fees.gasLimit(),
                fees.feeCap(),
                fees.tipCap(),
                to,
                FUNDS,
                Bytes.EMPTY,
                List.of());
        last.put(rollup, rollup.send(SignedTransaction.sign(payment, payer, rollup.chain()).raw()));
      }
    }
    last.forEach(NodeClient::awaitSuccess);
  }

  /** Both legs go through an account, so no plain revert shows that either of them waits. */
  private void through(DevKey user, BiFunction<NodeClient, DevKey, Account> setUp) {
    var later = CompletableFuture.supplyAsync(() -> setUp.apply(b, user), THREADS);
    var onA = setUp.apply(a, user);
    var onB = later.join();
    commitThree(
        user,
        earlier ->
            new Calls(
                onA.calling(PING_PONG, ping(earlier), earlier),
                onB.calling(PING_PONG, pong(PING_PONG, earlier), earlier)));
  }

  private void createdByAFactory(DevKey user) {
    commitThree(
        user,
        earlier -> {
          var creation = Fixtures.constructorPingCreation(B, PING_PONG, AbiWord.of(earlier));
          var created =
              ContractUtils.generateCreate2ContractAddress(
                  Create2Deployer.ADDRESS.toArray(), Hash32.ZERO.toArray(), creation.toArray());
          return new Calls(
              new Call(Create2Deployer.ADDRESS, Hash32.ZERO.bytes().concat(creation)),
              new Call(PING_PONG, pong(Address.of(created), earlier)));
        });
  }

  private void createdByTheLeg(DevKey user) {
    commitThree(
        user,
        earlier -> {
          var creation = Fixtures.constructorPingCreation(B, PING_PONG, AbiWord.of(earlier));
          // The xT that earns reputation takes the nonce 1.
          var nonce = BigInteger.valueOf(earlier == 0 ? 0 : earlier + 1);
          var created = ContractUtils.generateContractAddress(user.address().toArray(), nonce);
          return new Calls(
              new Call(Optional.empty(), creation),
              new Call(PING_PONG, pong(Address.of(created), earlier)));
        });
  }

  private void timed(DevKey user) {
    var creation = Fixtures.stampedPingCreation();
    var timed = user.transact(a, Optional.empty(), creation, GAS).created().orElseThrow();

    var xts =
        commitThree(
            user,
            earlier ->
                new Calls(
                    new Call(timed, ping(earlier)), new Call(PING_PONG, pong(timed, earlier))));

    for (var xt : xts) {
      var height = receipt(xt, A).height();
      var time = AbiWord.of(a.timestampOf(height).getEpochSecond()).bytes();
      assertThat(accesses(xt, B).getFirst().message().data())
          .isEqualTo(time.concat(AbiWord.of(height).bytes()));
    }
  }

  /** {@code calls} gets the number of the user's earlier xTs. */
  private List<XtRequest> commitThree(DevKey user, LongFunction<Calls> calls) {
    var first = sign(user, calls.apply(0), 0);
    commit(List.of(first), false);
    network.earnReputation(user, 4 * GAS, A, B);
    var second = sign(user, calls.apply(1), 0);
    var third = sign(user, calls.apply(2), 1);
    commit(List.of(second, third), true);
    return List.of(first, second, third);
  }

  private XtRequest sign(DevKey user, Calls calls, int noncesAhead) {
    return network
        .demos()
        .newXt()
        .add(A, user.signingKey(), unsigned(calls.onA(), a.nextNonce(user.address()) + noncesAhead))
        .add(B, user.signingKey(), unsigned(calls.onB(), b.nextNonce(user.address()) + noncesAhead))
        .sign();
  }

  private static Transaction unsigned(Call call, long nonce) {
    return DevKey.unsigned(nonce, call.to(), call.input(), GAS);
  }

  private void commit(List<XtRequest> xts, boolean isCovered) {
    xts.forEach(network::submit);
    for (var xt : xts) {
      network.waitFor(xt.id(), INCLUDED);
      if (isCovered) {
        Reputations.assertCovered(network, xt.id());
      } else {
        assertThat(Reputations.hasCovered(network, xt.id())).isFalse();
      }
      assertThat(accesses(xt, A)).hasExactlyElementsOfTypes(Written.class, Consumed.class);
      assertThat(accesses(xt, B)).hasExactlyElementsOfTypes(Consumed.class, Written.class);
    }
  }

  private List<MailboxAccess> accesses(XtRequest xt, ChainId chain) {
    return new MailboxView(chain, MAILBOX).accessesOf(receipt(xt, chain).logs());
  }

  private MinedTransaction receipt(XtRequest xt, ChainId chain) {
    var hash = RollupView.hashOf(xt.transactionsOn(chain).getFirst());
    return network.demos().rollup(chain).awaitSuccess(hash);
  }

  private static Bytes ping(long session) {
    return PingPongContract.ping(B, PING_PONG, AbiWord.of(session), Bytes.EMPTY).input();
  }

  private static Bytes pong(Address pinger, long session) {
    return PingPongContract.pong(A, pinger, AbiWord.of(session), Bytes.EMPTY).input();
  }
}
