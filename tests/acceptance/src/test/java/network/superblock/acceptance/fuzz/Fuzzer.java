package network.superblock.acceptance.fuzz;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import network.superblock.acceptance.Refusals;
import network.superblock.acceptance.Reputations;
import network.superblock.acceptance.TestDevnet;
import network.superblock.api.xt.XtSubmission;
import network.superblock.bench.attacks.BlobTransaction;
import network.superblock.bench.attacks.Bytecode;
import network.superblock.bench.attacks.Bytecode.Op;
import network.superblock.bench.attacks.FreshKeys;
import network.superblock.contracts.RollupDeployment;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.setup.Accounts;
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
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.scp.LegBudget;

/** Sends random programs in every type of transaction. The seed chooses all but the accounts. */
final class Fuzzer {

  private static final Address MAILBOX = RollupDeployment.by(Accounts.owner().address()).mailbox();

  private static final Wei TIP = FreshKeys.GWEI.times(5);

  private final TestDevnet network;
  private final Random random;
  private final RandomProgram programs;
  private final FreshKeys keys;
  private final Address runner;

  /** An ordinary transaction that a mempool has taken, and so must be mined. */
  record Sent(ChainId chain, Hash32 hash) {}

  /** Funds enough accounts for {@code rounds}, each with one call of every sending method. */
  Fuzzer(TestDevnet network, long seed, int rounds) {
    this.network = network;
    this.random = new Random(seed);
    this.programs = new RandomProgram(random, MAILBOX);
    this.keys = FreshKeys.funded(3 * rounds + 1, List.of(rollup(A), rollup(B)));
    // Other tests share the network, so only a new account has the same nonce on both rollups.
    var deployer = keys.next();
    this.runner = deployRunner(A, deployer);
    assertThat(deployRunner(B, deployer)).isEqualTo(runner);
  }

  /** The runner executes its call data as a program, for the types that need a recipient. */
  private Address deployRunner(ChainId chain, SigningKey deployer) {
    var code =
        new Bytecode()
            .op(Op.CALLDATASIZE)
            .op(Op.CALLDATACOPY, 0, 0)
            .op(Op.CALLDATASIZE)
            .push(0)
            .op(Op.CALLVALUE)
            .op(Op.CREATE)
            .require();
    var creation = FreshKeys.running(Bytecode.creationOf(code.bytes()), 200_000);
    var hash = rollup(chain).send(SignedTransaction.sign(creation, deployer, chain).raw());
    return rollup(chain).awaitSuccess(hash).created().orElseThrow();
  }

  Sent sendOrdinary(int mostGas) {
    var chain = random.nextBoolean() ? A : B;
    var key = keys.next();
    var body = transaction(anyOf(List.of(Transaction.Type.values())), chain, 0, mostGas);
    return new Sent(chain, rollup(chain).send(SignedTransaction.sign(body, key, chain).raw()));
  }

  /** The sequencer refuses blobs, so this one takes the client's own entrance to the mempool. */
  void sendBlob() {
    var chain = random.nextBoolean() ? A : B;
    var tip = TIP.times(10);
    var call = Transaction.call(0, 1 << 24, tip, tip, runner, programs.next(peerOf(chain)));
    var node = new NodeClient(requireNonNull(network.devnet().endpoints().nodes().get(chain)));
    node.send(BlobTransaction.sign(call, keys.next(), chain));
  }

  /**
   * Returns accounts with one commit and a high reputation, so that their next xT joins a batch.
   */
  List<SigningKey> trustedKeys(int count) throws SQLException {
    var trusted = Stream.generate(keys::next).limit(count).toList();
    var xts = new ArrayList<XtId>();
    for (var key : trusted) {
      var call = harmless(key, 0);
      xts.add(network.submit(network.demos().newXt().add(A, key, call).add(B, key, call).sign()));
    }
    xts.forEach(xt -> network.waitFor(xt, INCLUDED));
    Reputations.grant(network, trusted.stream().map(SigningKey::address).toList());
    return trusted;
  }

  /** Its tip covers the mailbox's calls, although it uses little gas. */
  private static Transaction harmless(SigningKey key, long nonce) {
    return Transaction.call(nonce, 50_000, TIP.times(4), TIP, key.address(), Bytes.EMPTY);
  }

  /** Simulates and submits an xT of one of the {@link #trustedKeys}. */
  XtId sendXt(SigningKey key, int mostGas) {
    var builder = network.demos().newXt();
    var hostile = random.nextBoolean() ? A : B;
    for (var chain : List.of(A, B)) {
      var types =
          List.of(
              Transaction.Type.ACCESS_LIST,
              Transaction.Type.DYNAMIC_FEE,
              Transaction.Type.SET_CODE);
      builder.add(
          chain,
          key,
          chain.equals(hostile) || random.nextInt(4) == 0
              ? withinBudget(transaction(anyOf(types), chain, 1, mostGas))
              : harmless(key, 1));
    }
    var xt = builder.sign();
    var queue = network.queue();
    Refusals.of(() -> queue.withBackOff(() -> queue.xts().simulate(XtSubmission.of(xt))))
        .ifPresent(problem -> assertThat(problem.status()).as("%s", problem).isEqualTo(422));
    return network.submit(xt);
  }

  private static Transaction withinBudget(Transaction body) {
    return body.withGasLimit(Math.min(body.gasLimit(), LegBudget.GAS_LIMITS - XtBinding.ENTRY_GAS));
  }

  private Transaction transaction(Transaction.Type type, ChainId chain, long nonce, int mostGas) {
    var accessList = new ArrayList<AccessListEntry>();
    for (var i = type == Transaction.Type.LEGACY ? 0 : random.nextInt(4); i > 0; i--) {
      accessList.add(new AccessListEntry(runner, List.of(AbiWord.of(i))));
    }
    var recipient = random.nextBoolean() ? Optional.of(runner) : Optional.<Address>empty();
    var authorizations = new ArrayList<Authorization>();
    for (var i = type == Transaction.Type.SET_CODE ? random.nextInt(1, 4) : 0; i > 0; i--) {
      var account = FreshKeys.unfunded();
      var delegate = random.nextInt(5) == 0 ? MAILBOX : runner;
      authorizations.add(Authorization.sign(chain, delegate, 0, account));
      recipient = Optional.of(account.address());
    }
    var feeCap = TIP.times(4);
    return new Transaction(
        type,
        nonce,
        random.nextInt(400_000, mostGas + 1),
        feeCap,
        type == Transaction.Type.LEGACY || type == Transaction.Type.ACCESS_LIST ? feeCap : TIP,
        recipient,
        Wei.of(100_000),
        programs.next(peerOf(chain)),
        accessList,
        authorizations);
  }

  private <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static ChainId peerOf(ChainId chain) {
    return chain.equals(A) ? B : A;
  }

  private NodeClient rollup(ChainId chain) {
    return network.demos().rollup(chain);
  }
}
