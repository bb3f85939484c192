package network.superblock.contracts;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import network.superblock.ethereum.Bytes;

/** Reads other projects' code, which contracts/scripts/external.mjs takes from their packages. */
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
