package network.superblock.cli.xt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Stream;
import network.superblock.api.ApiJson;
import network.superblock.cli.NodeProxy;
import network.superblock.cli.StubResponses;
import network.superblock.cli.Terminal;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Text from the network cannot control the user's terminal. */
@Timeout(120)
class RemoteTextTest {

  private static final XtId XT = new XtId(StubResponses.HASH);
  private static final String ESCAPED = "a\\u001b[2J\\u009b\\u202e\\nstatus INCLUDED";

  @AutoClose private NodeProxy network;

  @BeforeEach
  void start() throws IOException {
    network = new NodeProxy();
    StubResponses.put(network.canned, StubResponses.xt(XT, StatusName.ABORTED));
    network.canned.replaceAll((_, body) -> body.replace("No gas.", ESCAPED));
  }

  @Test
  void aReasonIsPrintedWithEscapesOnOneLine() {
    assertThat(run("get").out()).contains(ESCAPED);
    assertThat(run("watch").out()).contains(ESCAPED);
  }

  @Test
  void jsonIsPrintableAndKeepsTheText() {
    var json = run("get", "--json").out().strip();

    assertThat(json).matches("\\p{Print}+");
    assertThat(ApiJson.MAPPER.readTree(json).at("/reason/summary"))
        .isEqualTo(ApiJson.MAPPER.readTree('"' + ESCAPED + '"'));
  }

  private Terminal.Said run(String command, String... options) {
    var words = Stream.of("xt", command, XT.toString(), "--url=" + network.url());
    return Terminal.run(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
  }
}
