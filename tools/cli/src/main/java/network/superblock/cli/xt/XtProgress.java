package network.superblock.cli.xt;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.ServiceClient;
import tools.jackson.databind.JsonNode;

/** Follows a submitted xT up to a status, and tells each change. */
public final class XtProgress {

  public static final Duration BETWEEN_LOOKS = Duration.ofMillis(300);

  /** The statuses of a committed xT, in their order. */
  public enum Stage {
    COMMITTED,
    INCLUDED,
    SETTLED,
    PUBLISHED,
    FINALIZED
  }

  private final ServiceClient queue;
  private final String xt;
  private final Stage goal;
  private final Consumer<String> changes;
  private String shown = "";
  private boolean ended;

  public XtProgress(ServiceClient queue, String xt, Stage goal, Consumer<String> changes) {
    this.queue = queue;
    this.xt = xt;
    this.goal = goal;
    this.changes = changes;
  }

  /**
   * Asks once, and returns the xT's report if it has reached or passed the goal.
   *
   * @throws RefusedException if it has ended before the goal, or the queue refuses to answer
   */
  public Optional<JsonNode> look() {
    var report = queue.get("/api/v1/xts/" + xt);
    var status = report.path("status").asString("");
    var line = status.equals("QUEUED") ? (status + " " + why(report)).strip() : status;
    if (!line.equals(shown)) {
      changes.accept(line);
      shown = line;
    }
    if (Arrays.stream(Stage.values())
        .anyMatch(stage -> stage.name().equals(status) && stage.compareTo(goal) >= 0)) {
      return Optional.of(report);
    }
    ended = report.path("final").asBoolean(false);
    if (ended) {
      throw new RefusedException(("the xT ended " + status + ". " + why(report)).strip());
    }
    return Optional.empty();
  }

  /** Returns the last status that was told. */
  public String last() {
    return shown;
  }

  /** Says whether the last report showed that the xT has ended. */
  public boolean hasEnded() {
    return ended;
  }

  static String why(JsonNode answer) {
    return answer.at("/reason/summary").asString("");
  }
}
