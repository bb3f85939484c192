package network.superblock.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.superblock.simulator.world.Arrivals.User;

/** Reads the table of docs/policy/fairness.md, and checks scenes against it. */
final class FairnessTable {

  /** A swap counts as committed if it commits within so many seconds of its user's arrival. */
  private static final int SECONDS = 20;

  /** The table's last row has this shorter limit. */
  private static final int SECONDS_OF_LAST_ROW = 10;

  private static final List<User> USERS = List.of(User.values());
  private static final Path PAGE = Path.of("../../docs/policy/fairness.md");
  private static final Pattern CELL = Pattern.compile("(\\d+) %");

  /** The percentages, with a row for each {@link User} and one more. */
  private final List<List<Integer>> rows;

  FairnessTable() throws IOException {
    rows =
        Files.readAllLines(PAGE).stream()
            .filter(line -> line.startsWith("|"))
            .map(line ->
                CELL.matcher(line).results().map(it -> Integer.valueOf(it.group(1))).toList())
            .filter(cells -> !cells.isEmpty())
            .toList();
    assertThat(rows).hasSize(USERS.size() + 1);
  }

  /** Returns whether the table promises anything to one of a scene's users. */
  boolean hasGuaranteeFor(AttackScene scene) {
    var column = columnOf(scene.attacker());
    return scene.users().stream().anyMatch(user -> rows.get(USERS.indexOf(user)).get(column) > 0);
  }

  /** Runs a scene, and describes each cell of the table that it breaks. */
  List<String> violationsIn(AttackScene scene) {
    Arrivals result;
    try {
      result = scene.arrange().runMinute();
    } catch (RuntimeException e) {
      return List.of(e + " in " + scene);
    }
    var violations = new ArrayList<String>();
    for (var user : scene.users()) {
      check(scene, result, user, SECONDS, rows.get(USERS.indexOf(user))).ifPresent(violations::add);
      if (user == User.NEW_WALLET) {
        check(scene, result, user, SECONDS_OF_LAST_ROW, rows.getLast()).ifPresent(violations::add);
      }
    }
    return List.copyOf(violations);
  }

  private static Optional<String> check(
      AttackScene scene, Arrivals result, User user, int seconds, List<Integer> row) {
    var promised = row.get(columnOf(scene.attacker()));
    var percent = result.percentWithin(seconds, user);
    return percent >= promised
        ? Optional.empty()
        : Optional.of(
            "%s: %d %% instead of %d %% commit within %d s in %s"
                .formatted(user, percent, promised, seconds, scene));
  }

  private static int columnOf(Attacker attacker) {
    return switch (attacker.access()) {
      case ADDRESSES ->
          (attacker.callers() > Attacker.FEW ? 2 : 0) + (attacker.reputation() > 0 ? 1 : 0);
      case API_KEYS -> 4;
      case HONEST_CALLER -> 5;
    };
  }
}
