package network.superblock.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the code that the README and the handbook show. */
public final class Handbook {

  public static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  private Handbook() {}

  /** Returns a page's fenced blocks of one language, in order. */
  public static List<String> blocks(String page, String language) throws IOException {
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(Files.readString(ROOT.resolve(page)))
        .results()
        .map(found -> found.group(1))
        .toList();
  }
}
