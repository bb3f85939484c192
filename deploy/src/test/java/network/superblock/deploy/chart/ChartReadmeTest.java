package network.superblock.deploy.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the chart's README from values.yaml. Run it with -Dreadme=write after a change. */
class ChartReadmeTest {

  private static final String HEADING = "## Values\n\n";
  private static final Pattern VALUE = Pattern.compile("( *)([-\\w]+):(?: (.+?))?(?: # -- (.+))?");

  @Test
  void theReadmeDescribesEveryValue() throws IOException {
    var file = Chart.DIRECTORY.resolve("README.md");
    var readme = new StringBuilder(Files.readString(file).split(HEADING, 2)[0] + HEADING);
    var path = new ArrayList<String>();
    for (var line : Files.readAllLines(Chart.DEFAULTS)) {
      var value = VALUE.matcher(line);
      if (!value.matches()) {
        continue;
      }
      path.subList(value.group(1).length() / 2, path.size()).clear();
      path.add(value.group(2));
      if (value.group(3) == null) {
        continue;
      }
      assertThat(line).contains(" # -- ");
      var item = "- `%s: %s`".formatted(String.join(".", path), value.group(3));
      var gap = item.length() + value.group(4).length() < 119 ? " " : "\n  ";
      readme.append(item).append(gap).append(value.group(4)).append(".\n");
    }
    if ("write".equals(System.getProperty("readme"))) {
      Files.writeString(file, readme);
    }
    assertThat(file).as("run this test with -Dreadme=write").hasContent(readme.toString());
  }
}
