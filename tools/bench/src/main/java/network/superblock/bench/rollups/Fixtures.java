package network.superblock.bench.rollups;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.math.BigInteger;
import network.superblock.contracts.SharedContract;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import org.web3j.crypto.ContractUtils;
import tools.jackson.databind.json.JsonMapper;

/** Encodes deployments of, and calls to, the test contracts in contracts/bench. */
public final class Fixtures {

  private static final Hash32 MAILBOX = AbiWord.of(ChainSetup.ON_ROLLUPS.mailbox());
  private static final long TOKENS = 1_000_000_000_000L;

  /**
   * The benchmarks' bridge contract. Its ABI-encoded constructor arguments are the mailbox, an
   * array with one token holder, and the amount of tokens.
   */
  static final SharedContract BRIDGE =
      new SharedContract(
          "bridge",
          Hash32.ZERO,
          withWords(
              bytecode("Bridge"),
              MAILBOX,
              AbiWord.of(3 * AbiWord.SIZE),
              AbiWord.of(TOKENS),
              AbiWord.of(1),
              AbiWord.of(Accounts.user(0).address())),
          2_000_000,
          0);

  /** The token that the test bridge deploys. The first dev account holds the entire supply. */
  static final Address BRIDGED_TOKEN =
      Address.fromHex(
          ContractUtils.generateContractAddress(BRIDGE.address().toString(), BigInteger.ONE));

  private Fixtures() {}

  /** Returns the init code of the benchmark contract NumberedPing, a variant of PingPong. */
  public static Bytes numberedPingCreation() {
    return withWords(bytecode("NumberedPing"), MAILBOX);
  }

  /** Returns the init code of the benchmark contract StampedPing, a variant of PingPong. */
  public static Bytes stampedPingCreation() {
    return withWords(bytecode("StampedPing"), MAILBOX);
  }

  /** Returns the init code of a benchmark contract whose constructor sends a mailbox message. */
  public static Bytes constructorPingCreation(ChainId chain, Address peer, Hash32 session) {
    return withWords(
        bytecode("ConstructorPing"), MAILBOX, AbiWord.of(chain), AbiWord.of(peer), session);
  }

  /** Returns the init code of the benchmark contract ChainedPing, a variant of PingPong. */
  public static Bytes chainedPingCreation() {
    return withWords(bytecode("ChainedPing"), MAILBOX);
  }

  /** Returns the attack contract's init code, given the {@code modexp} input sizes in bytes. */
  public static Bytes grieferCreation(ChainId first, ChainId second, int modulus, int exponent) {
    return withWords(
        bytecode("Griefer"),
        MAILBOX,
        AbiWord.of(first),
        AbiWord.of(second),
        AbiWord.of(modulus),
        AbiWord.of(exponent));
  }

  /** Encodes a call whose arguments each fill one word. */
  public static Bytes call(String signature, Hash32... arguments) {
    return withWords(selector(signature), arguments);
  }

  /**
   * Encodes the bridge call that burns tokens on the source rollup, and expects the destination
   * rollup to acknowledge the transfer.
   */
  static Bytes send(ChainId destination, Address to, long amount, Hash32 session) {
    return call(
        "send(uint256,address,uint256,uint256)",
        AbiWord.of(destination),
        AbiWord.of(to),
        AbiWord.of(amount),
        session);
  }

  /** Encodes the bridge call that mints and acknowledges the tokens burnt on the source chain. */
  static Bytes receiveTokens(ChainId source, Hash32 session) {
    return call("receiveTokens(uint256,uint256)", AbiWord.of(source), session);
  }

  private static Bytes bytecode(String contract) {
    var artifact = Fixtures.class.getResourceAsStream("/fixtures/" + contract + ".json");
    return Bytes.fromHex(JsonMapper.shared().readTree(artifact).required("bytecode").asString());
  }

  private static Bytes selector(String signature) {
    return Keccak256.hash(Bytes.of(signature.getBytes(US_ASCII))).bytes().slice(0, 4);
  }

  private static Bytes withWords(Bytes start, Hash32... words) {
    var all = start;
    for (var word : words) {
      all = all.concat(word.bytes());
    }
    return all;
  }
}
