package network.superblock.market;

import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.ethereum.Bytes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Returns the input that creates each of the market's contracts. */
final class MarketCode {

  private static final String PACKAGES = "tools/market/node_modules/@uniswap";

  private MarketCode() {}

  /** Creates a contract of contracts/market. */
  static Bytes own(String contract, Object... arguments) {
    var artifact = MarketCode.class.getResourceAsStream("/market/" + contract + ".json");
    return creation(JsonMapper.shared().readTree(artifact), arguments);
  }

  /** Creates a contract of Uniswap. Its licences are not ours, so no jar holds its code. */
  static Bytes uniswap(String npmPackage, String contract, Object... arguments) {
    var file =
        Path.of(PACKAGES, npmPackage, "artifacts/contracts", contract + ".sol", contract + ".json");
    for (var folder = Path.of("").toAbsolutePath(); folder != null; folder = folder.getParent()) {
      if (Files.exists(folder.resolve(file))) {
        return creation(JsonMapper.shared().readTree(folder.resolve(file)), arguments);
      }
    }
    throw new IllegalStateException("Uniswap is missing. Run 'npm ci' in tools/market");
  }

  private static Bytes creation(JsonNode artifact, Object... arguments) {
    return Bytes.fromHex(artifact.required("bytecode").asString()).concat(Words.of(arguments));
  }
}
