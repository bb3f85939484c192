package network.superblock.clients.execution;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.clients.jsonrpc.TestNodes;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.Genesis;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient;
import tools.jackson.databind.JsonNode;

/**
 * A running execution client, and what its users do.
 *
 * @param end stops it
 */
public record TestClient(ExecutionClient client, EthereumNode process, Runnable end)
    implements AutoCloseable {

  public static final ChainId CHAIN = new ChainId(77_777);

  /** Two clients with this genesis have the same block 0. */
  public static final Genesis GENESIS =
      Genesis.of(CHAIN.value()).at(Instant.parse("2026-01-01T00:00:00Z"));

  public static final Address FEE_RECIPIENT = Address.fromHex("fe".repeat(20));

  // The first keys of the test mnemonic, which the genesis funds.
  public static final SigningKey ALICE =
      key("ac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80");
  public static final SigningKey BOB =
      key("59c6995e998f97a5a0044966f0945389dc9e86dae88c7a8412f4603b6b78690d");
  public static final SigningKey CAROL =
      key("5de4111afa1a4b94908f83103eb1f1706367c2e68ca870fc3fb9a804cdab365a");

  public static final SigningKey DAVE =
      key("7c852118294e51e653712a81e05800f419141751be58f605c371e15141b007a6");
  public static final SigningKey ERIN =
      key("47e179ec197488593b187f80a00eb0da91f1b9d0b13f8733639f19c30a34926a");

  /** Has no money. */
  public static final SigningKey PAUPER = key("11".repeat(32));

  private static final Wei FEE_CAP = Wei.of(5_000_000_000L);
  private static final Wei TIP_CAP = Wei.of(1_000_000);

  private static SigningKey key(String hex) {
    return SigningKey.fromHex(hex);
  }

  /** A payment with the sender's next nonce. */
  public SignedTransaction pay(SigningKey from, Address to) {
    return sign(from, nonce(from), Optional.of(to), Bytes.EMPTY, 1, 21_000);
  }

  public SignedTransaction call(SigningKey from, Address contract, Bytes data) {
    return sign(from, nonce(from), Optional.of(contract), data, 0, 200_000);
  }

  /** Creates a contract of this runtime code. */
  public SignedTransaction create(SigningKey from, Bytes runtime) {
    // Copies what follows these twelve bytes to memory and returns it.
    var loader = Bytes.fromHex("61%04x80600c6000396000f3".formatted(runtime.size()));
    return sign(from, nonce(from), Optional.empty(), loader.concat(runtime), 0, 1_000_000);
  }

  public static SignedTransaction sign(
      SigningKey from, long nonce, Optional<Address> to, Bytes data, long value, long gas) {
    var body =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            nonce,
            gas,
            FEE_CAP,
            TIP_CAP,
            to,
            new Wei(BigInteger.valueOf(value)),
            data,
            List.of());
    return SignedTransaction.sign(body, from, CHAIN);
  }

  /** The sender's next nonce in the adopted state. */
  public long nonce(SigningKey from) {
    var response = client.read("eth_getTransactionCount", from.address().toString(), "latest");
    return Long.decode(response.asString());
  }

  /** Every adopted block from the first, as those have it who store blocks. */
  public List<Payload> blocks() {
    var blocks = new ArrayList<Payload>();
    var head = client.head().number().value();
    for (long number = 1; number <= head; number++) {
      var header = client.block(new BlockNumber(number)).orElseThrow();
      var transactions = new ArrayList<Bytes>();
      var hash = header.hash().toString();
      var size = ask("eth_getBlockByHash", hash, false).get("transactions").size();
      for (var i = 0; i < size; i++) {
        transactions.add(
            Bytes.fromHex(
                ask("eth_getRawTransactionByBlockHashAndIndex", hash, "0x" + Integer.toHexString(i))
                    .asString()));
      }
      blocks.add(new Payload(new EthereumBlock(header, transactions), List.of()));
    }
    return blocks;
  }

  /** The client's own response. */
  public JsonNode ask(String method, Object... params) {
    return rpc().call(method, params);
  }

  private JsonRpcClient rpc() {
    return TestNodes.client(process.rpc());
  }

  @Override
  public void close() {
    end.run();
  }
}
