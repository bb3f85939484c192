package network.superblock.service.settings;

import static java.util.Comparator.comparingInt;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;

/** Tells a misspelt setting from one that is meant for another service, release or program. */
final class Misspellings {

  /** The length from which a name may have two wrong letters. A shorter name may have one. */
  private static final int LONG_NAME = 8;

  private Misspellings() {}

  /** Returns the known setting of which {@code unknown} is a misspelling, if any. */
  static Optional<ConfigurationPropertyName> intended(
      ConfigurationPropertyName unknown, Collection<ConfigurationPropertyName> known) {
    var given = words(unknown);
    return known.stream()
        .filter(name -> isClose(given, words(name)))
        .sorted()
        .min(comparingInt(name -> distance(joined(given, 0), joined(words(name), 0))))
        // An entry of a list that another source overrides is unread, but not misspelt.
        .filter(name -> !joined(words(name), 0).equals(joined(given, 0)));
  }

  /** Returns a name's elements, without dashes and without the indexes of lists and maps. */
  private static List<String> words(ConfigurationPropertyName name) {
    return IntStream.range(0, name.getNumberOfElements())
        .mapToObj(i -> name.getElement(i, Form.UNIFORM))
        .filter(word -> !word.matches("\\d+"))
        .toList();
  }

  /** Compares two names from the first element in which they differ. */
  private static boolean isClose(List<String> one, List<String> other) {
    var shared = 0;
    while (shared < Math.min(one.size(), other.size()) - 1
        && one.get(shared).equals(other.get(shared))) {
      shared++;
    }
    var first = joined(one, shared);
    var second = joined(other, shared);
    var allowed = Math.min(first.length(), second.length()) < LONG_NAME ? 1 : 2;
    return distance(first, second) <= allowed;
  }

  private static String joined(List<String> words, int from) {
    return String.join("", words.subList(from, words.size()));
  }

  /** Counts the insertions, deletions, replacements and swaps of neighbours between two texts. */
  private static int distance(String one, String other) {
    var edits = new int[one.length() + 1][other.length() + 1];
    for (var i = 0; i <= one.length(); i++) {
      for (var j = 0; j <= other.length(); j++) {
        if (i == 0 || j == 0) {
          edits[i][j] = i + j;
          continue;
        }
        var replaced = edits[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
        edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
        if (i > 1
            && j > 1
            && one.charAt(i - 1) == other.charAt(j - 2)
            && one.charAt(i - 2) == other.charAt(j - 1)) {
          edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
        }
      }
    }
    return edits[one.length()][other.length()];
  }
}
