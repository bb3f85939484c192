package network.superblock.api.network;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.Map;
import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;

/**
 * One health check of a service, or a group of them, in the format of Spring Boot's actuator.
 *
 * @param status UP, DOWN, OUT_OF_SERVICE or UNKNOWN
 * @param components the checks of a group, by name
 * @param details the facts of one check; a failing one has a {@code reason}
 */
public record HealthReport(
    String status,
    @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, HealthReport> components,
    @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, JsonNode> details) {

  @JsonIgnore
  public boolean isUp() {
    return status.equals("UP");
  }

  /** Returns why this health check or its nested checks are not UP; empty if none says why. */
  public String reason() {
    var own = details.get("reason");
    if (own != null && !isUp()) {
      return own.asString("");
    }
    var reasons = new StringJoiner("; ");
    components.forEach((name, check) -> {
      var reason = check.reason();
      if (!reason.isEmpty()) {
        reasons.add(name + ": " + reason);
      }
    });
    return reasons.toString();
  }
}
