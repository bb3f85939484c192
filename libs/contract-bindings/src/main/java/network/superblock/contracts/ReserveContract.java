package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.RESERVE;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;

/**
 * Encodes calls of a reserve contract, which swaps a bridged token 1:1 with a local one. The zero
 * address stands for ether, and amounts are in a token's smallest unit. See docs/apps/liquidity.md.
 */
public final class ReserveContract {

  /** A reserve contract's balances of its two tokens. */
  public record Stock(BigInteger wrapper, BigInteger local) {}

  /** The event that a token reserve contract emits when it swaps one token for another. */
  public record Exchanged(Address paidToken, Address to, BigInteger taken, BigInteger paid) {

    /** The signature hash of the reserve's {@code Exchanged} event, which is its first topic. */
    public static final Hash32 TOPIC = RESERVE.topic("Exchanged");

    /**
     * Decodes the reserve contract's {@code Exchanged} event from a log.
     *
     * @throws AbiMismatchException if it is malformed
     */
    public static Exchanged of(ContractLog log) {
      var values = new AbiValues(log);
      return new Exchanged(values.address(), values.address(), values.integer(), values.integer());
    }
  }

  private static final List<Bytes> CREATIONS =
      List.of(ContractArtifact.RESERVE_V1.creation(), RESERVE.creation());

  private ReserveContract() {}

  /**
   * Returns the init code of a reserve contract, which swaps a bridged token for a local one. The
   * bridged token must already be deployed.
   *
   * @param fee in millionths
   */
  public static Bytes creation(Address wrapper, Address local, long fee, Address funder) {
    return RESERVE.creation(wrapper, local, fee, funder);
  }

  /** Returns whether an account's code is that of a reserve, of any version and with any terms. */
  public static boolean isDeployedAs(Bytes code) {
    return CREATIONS.stream().anyMatch(creation -> endsWith(creation, code));
  }

  /** Init code ends with the runtime code, in which the immutables are still zero. */
  private static boolean endsWith(Bytes creation, Bytes code) {
    var start = creation.size() - code.size();
    return start >= 0
        && start < code.size()
        && IntStream.range(0, code.size())
            .allMatch(i -> creation.get(start + i) == 0 || creation.get(start + i) == code.get(i));
  }

  /** Returns the bridge's call that exchanges all that an account has gained of a token. */
  public static BridgeContract.Call exchangeAll(Address reserve, Address token, Address receiver) {
    var data = RESERVE.call("exchange", token, 0L, 0L, receiver);
    return new BridgeContract.Call(
        reserve, token, BridgeContract.Call.ALL, Abi.SELECTOR_SIZE + AbiWord.SIZE, data);
  }

  public static ContractCall<Address> wrapper() {
    return RESERVE.query(AbiValues::address, "wrapper");
  }

  public static ContractCall<Stock> stock() {
    return RESERVE.query(values -> new Stock(values.integer(), values.integer()), "stock");
  }
}
