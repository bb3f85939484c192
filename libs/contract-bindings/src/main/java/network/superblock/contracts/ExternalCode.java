package network.superblock.contracts;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import network.superblock.ethereum.Bytes;

/** Loads third-party contract bytecode, which contracts/scripts/external.mjs extracts. */
final class ExternalCode {

  private ExternalCode() {}

  static Bytes read(String name) {
    try (var hex = ExternalCode.class.getResourceAsStream("/external/" + name + ".hex")) {
      return Bytes.fromHex(new String(requireNonNull(hex, name).readAllBytes(), US_ASCII));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
