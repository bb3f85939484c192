package network.superblock.sequencer.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.service.clock.ManualClock;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A double stands in for the client, because a real one would need minutes to fill the blocks. */
class LogSearchTest {

  private static final JsonMapper JSON = JsonMapper.shared();

  private final ManualClock clock = new ManualClock(Instant.EPOCH);
  private final List<String> pieces = new ArrayList<>();
  private int addresses;
  private int bytesPerPiece = 1;
  private Duration timePerPiece = Duration.ZERO;

  @Test
  void asksForAtMostOneFullBlocksGasAtATime() {
    assertThat(search(0, 3_000)).hasSize(4);
    assertThat(pieces).containsExactly("0-1999", "2000-2000", "2001-2001", "2002-3000");
  }

  @Test
  void stopsAsSoonAsTheResponseIsTooLargeOrTooLate() {
    bytesPerPiece = 13_000_000;
    assertThatThrownBy(() -> search(0, 3_000)).hasMessageContaining("fewer blocks");
    assertThat(pieces).hasSize(2);

    bytesPerPiece = 1;
    timePerPiece = Duration.ofSeconds(6);
    assertThatThrownBy(() -> search(0, 3_000)).hasMessageContaining("fewer blocks");
    assertThat(pieces).hasSize(3);

    assertThatThrownBy(() -> search(0, 10_000)).hasMessageContaining("at most 10000 blocks");
  }

  @Test
  void proposesASmallerRangeInWordsThatIndexersKnow() {
    assertThatThrownBy(() -> search(1, 15_000))
        .hasMessageContaining("Try with this block range [0x1, 0x2710]");
    bytesPerPiece = 13_000_000;
    assertThatThrownBy(() -> search(0, 3_000))
        .hasMessageContaining("Try with this block range [0x0, 0x3e8]");
  }

  @Test
  void searchesFewerBlocksAtATimeForMoreAddresses() {
    addresses = 1_000;

    assertThat(search(0, 1_000)).hasSize(2);
    assertThat(pieces).containsExactly("0-639", "640-1000");
  }

  private JsonNode search(long from, long to) {
    var client =
        (ExecutionClient)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ExecutionClient.class},
                (_, _, call) -> respond((String) call[0], JSON.valueToTree(call[1])));
    var criteria =
        JSON.createObjectNode().put("fromBlock", Hex.of(from)).put("toBlock", Hex.of(to));
    criteria.set("address", JSON.valueToTree(Collections.nCopies(addresses, "0x01")));
    return new LogSearch(clock, Duration.ofSeconds(5)).search(client, criteria);
  }

  /** The blocks 1999 to 2002 are nearly full, and all others are empty. */
  private JsonNode respond(String method, JsonNode parameters) {
    if (method.equals("eth_blockNumber")) {
      return JSON.stringNode(Hex.of(20_000));
    }
    if (method.equals("eth_getLogs")) {
      var range = parameters.get(0);
      pieces.add(Hex.quantity(range.get("fromBlock")) + "-" + Hex.quantity(range.get("toBlock")));
      clock.set(clock.instant().plus(timePerPiece));
      return JSON.createArrayNode().add("x".repeat(bytesPerPiece));
    }
    var last = Hex.quantity(parameters.get(1));
    var oldest = last - Hex.quantity(parameters.get(0)) + 1;
    var history = JSON.createObjectNode().put("oldestBlock", Hex.of(oldest));
    var ratios = history.putArray("gasUsedRatio");
    for (var block = oldest; block <= last; block++) {
      ratios.add(block >= 1999 && block <= 2002 ? 0.9 : 0);
    }
    return history;
  }
}
