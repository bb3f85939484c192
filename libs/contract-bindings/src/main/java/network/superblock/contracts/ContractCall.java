package network.superblock.contracts;

import java.util.function.Function;
import network.superblock.ethereum.Bytes;

/** The input of a call to a contract, and the decoder of its result. */
public record ContractCall<R>(Bytes input, Function<Bytes, R> decoder) {

  /**
   * Decodes the contract call's return data.
   *
   * @throws AbiMismatchException if it is malformed, as when the address has no contract
   */
  public R read(Bytes returned) {
    return decoder.apply(returned);
  }
}
