package network.superblock.acceptance;

import static network.superblock.acceptance.FirstAppIT.LIQUIDITY;
import static network.superblock.acceptance.FirstAppIT.RECIPES;
import static network.superblock.acceptance.FirstAppIT.TOKENS;
import static network.superblock.acceptance.Handbook.ROOT;
import static network.superblock.acceptance.Handbook.blocks;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import network.superblock.acceptance.browser.FirstApp;
import org.junit.jupiter.api.Test;

/** The handbook shows the first app as it is. */
class FirstAppPagesTest {

  @Test
  void thePagesQuoteTheAppsFiles() throws Exception {
    var sources = new StringBuilder();
    try (var files = Files.find(ROOT.resolve("examples/swap"), 2, (_, it) -> it.isRegularFile())) {
      for (var file : files.toList()) {
        sources.append(Files.readString(file));
      }
    }
    for (var page : List.of(FirstApp.PAGE, RECIPES, TOKENS, LIQUIDITY, "docs/apps/testing.md")) {
      assertThat(blocks(page, "(?:solidity|js|ts)"))
          .isNotEmpty()
          .allSatisfy(quote -> assertThat(sources).containsIgnoringWhitespaces(quote));
    }
  }
}
