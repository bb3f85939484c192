package network.superblock.deploy.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import network.superblock.deploy.Programs;
import network.superblock.deploy.YamlFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What rollup teams copy out of the handbook compiles as it stands. */
class SnippetsTest {

  private static final Path SUBMIT = Path.of("../docs/apps/submit.md");

  @TempDir private Path directory = Path.of("");

  @Test
  void theJavaCompilesWithWeb3j() throws IOException {
    var source = snippet("java", "SubmitXt.java");
    var said = new ByteArrayOutputStream();
    var code =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                said,
                said,
                "-proc:none",
                "-classpath",
                System.getProperty("java.class.path"),
                "-d",
                directory.toString(),
                source.toString());
    assertThat(code).as(said.toString(UTF_8)).isZero();
    assertThat(directory.resolve("SubmitXt.class")).exists();
  }

  @Test
  void theJavaScriptIsUnderstood() throws IOException {
    var source = snippet("javascript", "submit.mjs");
    var ended = Programs.runAnyway(directory, List.of("node", "--check", source.toString()));
    assertThat(ended.code()).as(ended.output()).isZero();
  }

  private Path snippet(String language, String file) throws IOException {
    var found = Pattern.compile("(?s)```" + language + "\n(.*?)```").matcher(YamlFile.text(SUBMIT));
    assertThat(found.find()).as("a snippet in " + language).isTrue();
    return Files.writeString(directory.resolve(file), found.group(1));
  }
}
