package network.superblock.embedded.ethereum;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class GethCommandTest {
  private static final Pattern OPTION = Pattern.compile("--\\S+");

  @Test
  void theHandbookGivesTheOptionsThatTheDevnetRuns() throws IOException {
    var page = Files.readString(Path.of("../../docs/rollups/sequencer.md"));
    var start = page.indexOf("```\ngeth ");
    var command = page.substring(start, page.indexOf("\n```", start));

    assertThat(OPTION.matcher(command).results().map(MatchResult::group))
        .filteredOn(option ->
            !option.matches("--(datadir|networkid|\\w+\\.(jwtsecret|addr|vhosts|port))=.*"))
        .containsExactlyElementsOf(GethCommand.OPTIONS);
  }
}
