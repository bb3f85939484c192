package network.superblock.contracts;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/** Uniswap's Permit2, which checks the signatures of orders. OP chains have it from genesis. */
public final class Permit2 {

  public static final Address ADDRESS =
      Address.fromHex("0x000000000022d473030f116ddee9f6b43ac78ba3");

  private Permit2() {}

  /** Returns the deployed code, for a genesis. The build takes it from Uniswap's package. */
  public static Bytes code() {
    try (var hex = Permit2.class.getResourceAsStream("/external/Permit2.hex")) {
      return Bytes.fromHex(new String(requireNonNull(hex).readAllBytes(), US_ASCII));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
