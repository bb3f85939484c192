package network.superblock.market;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import network.superblock.contracts.AppContracts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Provides the creation bytecode of the simulated market's contracts. */
final class MarketCode {

  private static final String PACKAGES = "tools/market/node_modules/@uniswap";

  private MarketCode() {}

  /** Returns the creation code of a contract in contracts/market. */
  static Bytes own(String contract, Object... arguments) {
    var artifact = MarketCode.class.getResourceAsStream("/market/" + contract + ".json");
    return creation(JsonMapper.shared().readTree(artifact), arguments);
  }

  /** Returns the creation code of an ERC-20 token, whose name must fit into 32 bytes. */
  static Bytes token(BigInteger supply, String name) {
    var offset = 2L * AbiWord.SIZE;
    var text = Arrays.copyOf(name.getBytes(StandardCharsets.US_ASCII), AbiWord.SIZE);
    return own("PlainToken", supply, offset, (long) name.length(), Hash32.of(text));
  }

  /** Returns the creation code of a reserve for the wrappers of one version of the bridge. */
  static Bytes reserve(
      AppContracts contracts, Address wrapper, Address local, long fee, Address funder) {
    var name = contracts.version() == 1 ? "Reserve" : "ReserveV" + contracts.version();
    var artifact = AppContracts.class.getResourceAsStream("/contracts/" + name + ".json");
    return creation(JsonMapper.shared().readTree(artifact), wrapper, local, fee, funder);
  }

  /** Returns a Uniswap contract's creation code from npm. For licence reasons, no jar has it. */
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
