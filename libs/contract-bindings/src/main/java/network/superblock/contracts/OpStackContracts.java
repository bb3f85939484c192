package network.superblock.contracts;

import java.math.BigInteger;
import java.time.Duration;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.Wei;

/** Encodes calls of the OP Stack's own contracts, as of their release 0.17.3 on npm. */
public final class OpStackContracts {

  private static final long WEEK = Duration.ofDays(7).toSeconds();

  /** OP Mainnet's resource config, which limits and prices the gas of deposits. */
  private static final Bytes RESOURCES =
      Abi.encode(
          20_000_000L,
          10L,
          8L,
          1_000_000_000L,
          1_000_000L,
          BigInteger.TWO.pow(128).subtract(BigInteger.ONE));

  private OpStackContracts() {}

  /** The settings of a rollup that its {@code SystemConfig} holds. */
  public record SystemConfig(
      Address owner,
      long baseFeeScalar,
      long blobBaseFeeScalar,
      Address batcher,
      long gasLimit,
      Address blockSigner,
      Address batchInbox,
      Address portal) {

    /** Encodes {@code SystemConfig.initialize}, for a rollup without bridges and dispute games. */
    public Bytes initialize() {
      var none = Address.ZERO;
      return call(
              "initialize(address,uint32,uint32,bytes32,uint64,address,(uint32,uint8,uint8,uint32,uint32,uint128),"
                  + "address,(address,address,address,address,address,address,address))",
              owner,
              baseFeeScalar,
              blobBaseFeeScalar,
              batcher,
              gasLimit,
              blockSigner)
          .concat(RESOURCES)
          .concat(Abi.encode(batchInbox, none, none, none, none, portal, none, none));
    }
  }

  /** Encodes the constructor arguments of {@code OptimismPortal2}: its two withdrawal delays. */
  public static Bytes portalArguments() {
    return Abi.encode(WEEK, WEEK / 2);
  }

  /**
   * Encodes {@code OptimismPortal2.initialize}, without dispute games and so without withdrawals.
   */
  public static Bytes initializePortal(Address systemConfig) {
    return call(
        "initialize(address,address,address,uint32)", Address.ZERO, systemConfig, Address.ZERO, 0L);
  }

  /** Encodes a deposit at OptimismPortal. The transaction must carry {@code value}. */
  public static Bytes deposit(Address to, Wei value, long gasLimit, Bytes input) {
    return call(
        "depositTransaction(address,uint256,uint64,bool,bytes)",
        to,
        value.amount(),
        gasLimit,
        false,
        input);
  }

  /**
   * Reads from the {@code L1Block} contract whether the chain uses a custom gas token. The call
   * reverts on older versions of that contract.
   */
  public static ContractCall<Boolean> isCustomGasToken() {
    return new ContractCall<>(
        call("isCustomGasToken()"), returned -> returned.equals(Abi.encode(true)));
  }

  private static Bytes call(String signature, Object... arguments) {
    return Abi.selector(signature).concat(Abi.encode(arguments));
  }
}
