package network.superblock.contracts;

import java.math.BigInteger;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/** Multicall3, through which wallets and wagmi batch reads. OP chains have it from genesis. */
public final class Multicall3 {

  public static final Address ADDRESS =
      Address.fromHex("0xca11bde05977b3631167028862be2a173976ca11");

  private static final Bytes AGGREGATE3 = Abi.selector("aggregate3((address,bool,bytes)[])");

  /** One call of a batch. */
  public record Call(Address target, boolean allowsFailure, Bytes data) {}

  /** One call of a batch, which sends ether. */
  public record ValueCall(Address target, boolean allowsFailure, BigInteger wei, Bytes data) {}

  /** The return data or revert data of one call of a batch. */
  public record Result(boolean succeeded, Bytes data) {}

  private Multicall3() {}

  public static Bytes aggregate3(List<Call> calls) {
    return AGGREGATE3.concat(Abi.encode(calls));
  }

  /** Encodes a batch whose own value must be the sum of its calls' values. */
  public static Bytes aggregate3Value(List<ValueCall> calls) {
    return Abi.selector("aggregate3Value((address,bool,uint256,bytes)[])")
        .concat(Abi.encode(calls));
  }

  /** Decodes the calldata of {@code aggregate3}. Returns no calls for other or malformed input. */
  public static List<Call> callsIn(Bytes input) {
    if (input.size() < Abi.SELECTOR_SIZE || !input.slice(0, Abi.SELECTOR_SIZE).equals(AGGREGATE3)) {
      return List.of();
    }
    try {
      var arguments = input.slice(Abi.SELECTOR_SIZE, input.size());
      return new AbiValues(arguments)
          .list(each -> {
            var call = each.nested();
            return new Call(call.address(), call.flag(), call.bytes());
          });
    } catch (AbiMismatchException _) {
      return List.of();
    }
  }

  /** Decodes the return data of {@code aggregate3}. */
  public static List<Result> resultsIn(Bytes output) {
    return new AbiValues(output)
        .list(each -> {
          var result = each.nested();
          return new Result(result.flag(), result.bytes());
        });
  }

  /** Encodes the return data of {@code aggregate3}. */
  public static Bytes outputOf(List<Result> results) {
    return Abi.encode(results);
  }

  /** Returns Multicall3's runtime bytecode, to predeploy it in a genesis file. */
  public static Bytes code() {
    return ExternalCode.read("Multicall3");
  }
}
