package network.superblock.devnet.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.contracts.node.MinedTransaction;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;

/** A public test key, derived from its name. Never use it outside a devnet. */
public record DevKey(String name, String privateKey) {

  // Caches parsed keys, so that the address is not derived again for each signature.
  private static final Map<String, SigningKey> KEYS = new ConcurrentHashMap<>();

  // The priority fee of devnet transactions. It is high because a leg's priority fee must also pay
  // for the coordinator's mailbox calls. This value suffices at a base fee of 1 gwei.
  private static final Wei TIP = Wei.of(3_000_000_000L);
  private static final Wei MAX_FEE = Wei.of(20_000_000_000L);

  public static DevKey named(String name) {
    var secret = Keccak256.hash(("superblock devnet " + name).getBytes(UTF_8));
    return new DevKey(name, "0x" + HexFormat.of().formatHex(secret));
  }

  public Address address() {
    return signingKey().address();
  }

  public SigningKey signingKey() {
    return KEYS.computeIfAbsent(privateKey, SigningKey::fromHex);
  }

  /** Builds a transaction with the devnet's fees. An empty {@code to} creates a contract. */
  public static Transaction unsigned(long nonce, Optional<Address> to, Bytes data, long gas) {
    return unsigned(nonce, to, Wei.ZERO, data, gas);
  }

  /** Builds a transaction with the devnet's fees that sends ether. */
  public static Transaction unsigned(
      long nonce, Optional<Address> to, Wei value, Bytes data, long gas) {
    return new Transaction(
        Transaction.Type.DYNAMIC_FEE, nonce, gas, MAX_FEE, TIP, to, value, data, List.of());
  }

  /** Builds and signs a transaction, and returns its raw bytes without sending it. */
  public Bytes sign(ChainId chain, long nonce, Optional<Address> to, Bytes data, long gas) {
    return SignedTransaction.sign(unsigned(nonce, to, data, gas), signingKey(), chain).raw();
  }

  /** Sends a transaction with this key's next nonce, and waits until it is mined successfully. */
  public MinedTransaction transact(NodeClient node, Optional<Address> to, Bytes data, long gas) {
    var signed = sign(node.chain(), node.nextNonce(address()), to, data, gas);
    return node.awaitSuccess(node.send(signed));
  }
}
