package network.superblock.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

class AbiDecoderTest {

  private static final AbiDecoder ABI =
      new AbiDecoder(
          JsonMapper.shared()
              .readTree(
                  """
                  [{"type": "function", "name": "fill", "inputs": [
                     {"name": "pair", "type": "uint8[2]"},
                     {"name": "order", "type": "tuple", "components": [
                       {"name": "note", "type": "string"}, {"name": "open", "type": "bool"}]},
                     {"name": "", "type": "int256"}]},
                   {"type": "error", "name": "Nested", "inputs": [{"name": "", "type": "uint256[][][][]"}]},
                   {"type": "event", "name": "Moved", "inputs": [
                     {"name": "count", "type": "uint256"}, {"name": "id", "type": "bytes2", "indexed": true}]}]
                  """));

  private static final Bytes FILL =
      Abi.selector("fill(uint8[2],(string,bool),int256)")
          .concat(Abi.encode(1L, 2L, 128L))
          .concat(Bytes.fromHex("ff".repeat(32)))
          .concat(Abi.encode("red\u001b[31m", true));

  @Test
  void decodesArraysAndStructsAndRemovesControlCharacters() {
    assertThat(ABI.call(FILL).orElseThrow())
        .hasToString("fill(pair: [1, 2], order: {note: \"red?[31m\", open: true}, -1)");
  }

  @Test
  void dataThatEndsEarlyIsUnknown() {
    var padding = 32 - "red?[31m".length();
    for (var size = 0; size < FILL.size() - padding; size++) {
      assertThat(ABI.call(FILL.slice(0, size))).isEmpty();
    }
  }

  @Test
  @Timeout(10)
  void arraysThatShareTheirBytesAreCutShort() {
    // Each of four levels has 1,000 items that all point to the next level.
    var level = Abi.encode(1_000L).toHex() + Abi.encode(32_000L).toHex().repeat(1_000);
    var data = Abi.selector("Nested(uint256[][][][])").concat(Abi.encode(32L));

    assertThat(ABI.error(data.concat(Bytes.fromHex(level.repeat(4)))).orElseThrow().arguments())
        .startsWith("[[[[32000, 32000")
        .hasSize(AbiDecoder.MAX_TEXT + "...".length());
  }

  @Test
  void anEventNeedsItsNumberOfTopics() {
    var contract = Address.of(new byte[20]);
    var topics =
        List.of(Abi.hash("Moved(uint256,bytes2)"), Hash32.fromHex("abcd" + "00".repeat(30)));

    assertThat(ABI.event(new ContractLog(contract, topics, Abi.encode(7L))).orElseThrow())
        .hasToString("Moved(count: 7, id: 0xabcd)");
    assertThat(ABI.event(new ContractLog(contract, topics.subList(0, 1), Abi.encode(7L))))
        .isEmpty();
  }
}
