package network.superblock.bench.attacks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import network.superblock.api.xt.XtSubmission;
import network.superblock.bench.attacks.Bytecode.Op;
import network.superblock.client.ApiException;
import network.superblock.client.XtApi;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.XtRequest;

/** Attacks that try to delay a rollup's blocks. */
public enum HostileInput {
  NOTHING("no attacker"),
  CALL_BOMB("a leg passes 500 kB to each of 150 calls, also in two simulations"),
  LOGS("132,000 empty logs"),
  REQUESTS("24 EIP-7251 requests and the same logs"),
  TRANSFERS("2,800 transfers"),
  BLOBS("four blob transactions that would burn the block's gas"),
  SLOW_READERS("ten connections never read their large responses"),
  STORAGE("simulations that write 1,200 storage slots each");

  private static final long MAX_GAS = 1 << 24;
  private static final Address NOBODY = Address.fromHex("0x" + "de".repeat(20));
  private static final Address CONSOLIDATIONS =
      Address.fromHex("0x0000BBdDc7CE488642fb579F8B00f3a590007251");

  /**
   * The attacked rollup's endpoints.
   *
   * @param node the execution client's JSON-RPC, which represents all ways into the mempool that
   *     skip the sequencer
   * @param burner a contract that consumes all gas passed to it
   */
  public record RollupEndpoints(
      NodeClient sequencer, NodeClient node, FreshKeys keys, Address burner) {

    ChainId chain() {
      return node.chain();
    }
  }

  /**
   * The sequencer and queue that a benchmark's attacker targets.
   *
   * @param xt builds an xT from new accounts, with the given transactions on the attacked rollup
   */
  public record Network(URI sequencer, XtApi queue, Function<List<Transaction>, XtRequest> xt) {}

  private final String description;

  HostileInput(String description) {
    this.description = description;
  }

  String description() {
    return description;
  }

  String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Sends a benchmark attacker's mempool transactions, which also work against a plain geth. */
  public void fillMempool(RollupEndpoints rollup) {
    switch (this) {
      case LOGS -> logs(rollup);
      case REQUESTS -> {
        var requests =
            new Bytecode().repeat(24, each -> each.call(CONSOLIDATIONS, 1 << 30, 96).require());
        send(rollup, paying(FreshKeys.running(requests.bytes(), 4_000_000)));
        logs(rollup);
      }
      case TRANSFERS -> transfers(rollup);
      case BLOBS -> {
        for (var i = 0; i < 4; i++) {
          var tip = FreshKeys.GWEI.times(50);
          var call = Transaction.call(0, 15_000_000, tip, tip, rollup.burner(), Bytes.EMPTY);
          rollup.node().send(BlobTransaction.sign(call, rollup.keys().next(), rollup.chain()));
        }
      }
      case NOTHING, CALL_BOMB, SLOW_READERS, STORAGE -> {}
    }
  }

  /** Attacks the network with xTs, simulation requests or RPC calls for the given time. */
  public void attack(Network network, Duration time) throws IOException, InterruptedException {
    var end = System.nanoTime() + time.toNanos();
    var sockets = new ArrayList<Socket>();
    try {
      switch (this) {
        case CALL_BOMB -> callBomb(network);
        case SLOW_READERS -> {
          while (sockets.size() < 10) {
            sockets.add(requestWithoutReading(network.sequencer()));
          }
        }
        case STORAGE -> writeStorage(network, end);
        case NOTHING, LOGS, REQUESTS, TRANSFERS, BLOBS -> {}
      }
      Thread.sleep(Duration.ofNanos(end - System.nanoTime()));
    } finally {
      for (var socket : sockets) {
        socket.close();
      }
    }
  }

  /** Builds an xT from new accounts, with {@code leg} on the devnet's first rollup. */
  public static XtRequest xt(Demos demos, FreshKeys keys, List<Transaction> leg) {
    var xt = demos.newXt();
    leg.forEach(transaction -> xt.add(Rollup.number(0).chain(), keys.next(), transaction));
    return xt.add(Rollup.number(1).chain(), keys.next(), FreshKeys.running(Bytes.EMPTY, 100_000))
        .sign();
  }

  private static void callBomb(Network network) {
    var program =
        new Bytecode()
            .repeat(150, each -> each.call(NOBODY, 0, 500_000).op(Op.POP))
            .op(Op.REVERT, 0, 0);
    var leg = List.of(FreshKeys.running(program.bytes(), 1_000_000));
    for (var i = 0; i < 2; i++) {
      post(network.queue()::simulate, XtSubmission.of(network.xt().apply(leg)));
    }
    post(network.queue()::submit, XtSubmission.of(network.xt().apply(leg)));
  }

  private static void writeStorage(Network network, long end) throws InterruptedException {
    var program = new Bytecode().repeat(600, each -> each.op(Op.DUP1).op(Op.DUP1).op(Op.SSTORE));
    var half = FreshKeys.running(program.bytes(), 14_000_000);
    var body = XtSubmission.of(network.xt().apply(List.of(half, half)));
    while (System.nanoTime() - end < 0) {
      post(network.queue()::simulate, body);
      Thread.sleep(Duration.ofMillis(50));
    }
  }

  private static void post(Consumer<XtSubmission> call, XtSubmission xt) {
    try {
      call.accept(xt);
    } catch (ApiException.Refused _) {
      // The queue may reject the attacker's xT. That is a valid defence, so the benchmark
      // continues.
    }
  }

  private static void logs(RollupEndpoints rollup) {
    var program = new Bytecode().repeat(33_000, each -> each.op(Op.LOG0, 0, 0));
    for (var i = 0; i < 4; i++) {
      send(rollup, FreshKeys.running(program.bytes(), 13_900_000));
    }
  }

  /**
   * Parks thousands of transfers in the mempool behind an underpriced nonce, then replaces that
   * transaction, so that all become executable at once.
   */
  private static void transfers(RollupEndpoints rollup) {
    var key = rollup.keys().next();
    BiConsumer<Integer, Wei> transfer =
        (nonce, fee) -> {
          var body = Transaction.call(nonce, 21_000, fee, fee, NOBODY, Bytes.EMPTY);
          rollup.node().send(SignedTransaction.sign(body, key, rollup.chain()).raw());
        };
    transfer.accept(0, Wei.of(1));
    for (var nonce = 1; nonce < 2_800; nonce++) {
      transfer.accept(nonce, FreshKeys.GWEI.times(20));
    }
    transfer.accept(0, FreshKeys.GWEI.times(20));
  }

  private static Transaction paying(Transaction body) {
    return new Transaction(
        body.type(),
        body.nonce(),
        body.gasLimit(),
        body.feeCap(),
        body.tipCap(),
        body.recipient(),
        FreshKeys.GWEI.times(100),
        body.data(),
        body.accessList());
  }

  private static void send(RollupEndpoints rollup, Transaction body) {
    rollup
        .sequencer()
        .send(SignedTransaction.sign(body, rollup.keys().next(), rollup.chain()).raw());
  }

  /** Attacks a sequencer by requesting twenty 4 MB eth_call responses and never reading them. */
  private static Socket requestWithoutReading(URI sequencer) throws IOException {
    var call =
        """
        {"jsonrpc":"2.0","id":1,"method":"eth_call","params":[{"gas":"0x%x","input":"%s"},"latest"]}\
        """
            .formatted(MAX_GAS, new Bytecode().op(Op.REVERT, 0, 2_000_000).bytes());
    var request =
        "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
            + "Content-Length: %d\r\n\r\n%s".formatted(call.length(), call);
    var socket = new Socket(sequencer.getHost(), sequencer.getPort());
    socket.getOutputStream().write(request.repeat(20).getBytes(UTF_8));
    return socket;
  }
}
