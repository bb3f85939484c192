package network.superblock.contracts;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;

/**
 * A movement of ether or tokens, decoded from a log.
 *
 * @param asset the token's contract, or {@link #ETHER}
 * @param amount not zero; 1 for an NFT and for a batch of ERC-1155 tokens
 */
public record AssetTransfer(Address asset, Address from, Address to, BigInteger amount) {

  /** The address that stands for ether in ERC-7528, and in the logs of {@code eth_simulateV1}. */
  public static final Address ETHER = Address.fromHex("0x" + "ee".repeat(20));

  private static final Hash32 TRANSFER = Abi.hash("Transfer(address,address,uint256)");
  private static final Hash32 SINGLE =
      Abi.hash("TransferSingle(address,address,address,uint256,uint256)");
  private static final Hash32 BATCH =
      Abi.hash("TransferBatch(address,address,address,uint256[],uint256[])");
  private static final Set<Hash32> DEPOSITS =
      Set.of(
          ContractArtifact.TOKEN_BRIDGE.topic("TokensSent"),
          ContractArtifact.TOKEN_BRIDGE.topic("DeficitFilled"));

  /** Decodes a transfer event of ERC-20, ERC-721 or ERC-1155. Returns empty for other logs. */
  public static Optional<AssetTransfer> of(ContractLog log) {
    var topics = log.topics();
    if (topics.size() < 3) {
      return Optional.empty();
    }
    if (topics.getFirst().equals(TRANSFER)) {
      return between(log, 1, topics.size() == 3 ? lastWordOf(log) : BigInteger.ONE);
    }
    if (topics.size() == 4 && topics.getFirst().equals(SINGLE)) {
      return between(log, 2, lastWordOf(log));
    }
    return topics.size() == 4 && topics.getFirst().equals(BATCH)
        ? between(log, 2, BigInteger.ONE)
        : Optional.empty();
  }

  /** Decodes a deposit that the bridge has recorded. Returns empty for other logs. */
  public static Optional<AssetTransfer> depositIn(ContractLog log, Address bridge) {
    if (!log.contract().equals(bridge) || !DEPOSITS.contains(log.topics().getFirst())) {
      return Optional.empty();
    }
    var token = addressIn(log, 2);
    var asset = token.equals(Address.ZERO) ? ETHER : token;
    return Optional.of(new AssetTransfer(asset, addressIn(log, 3), bridge, lastWordOf(log)));
  }

  /** Returns the log with which {@code eth_simulateV1} reports a transfer of ether. */
  public static ContractLog etherLog(Address from, Address to, BigInteger wei) {
    var topics = List.of(TRANSFER, AbiWord.of(from), AbiWord.of(to));
    return new ContractLog(ETHER, topics, Abi.encode(wei));
  }

  private static Optional<AssetTransfer> between(ContractLog log, int from, BigInteger amount) {
    return Optional.of(
            new AssetTransfer(
                log.contract(), addressIn(log, from), addressIn(log, from + 1), amount))
        .filter(_ -> amount.signum() > 0);
  }

  private static Address addressIn(ContractLog log, int topic) {
    return new Address(log.topics().get(topic).bytes().slice(12, AbiWord.SIZE));
  }

  private static BigInteger lastWordOf(ContractLog log) {
    var size = log.data().size();
    return new BigInteger(1, log.data().slice(Math.max(0, size - AbiWord.SIZE), size).toArray());
  }
}
