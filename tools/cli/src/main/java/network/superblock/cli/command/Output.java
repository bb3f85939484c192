package network.superblock.cli.command;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.superblock.api.ApiJson;
import network.superblock.protocol.UntrustedText;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/**
 * Prints results as JSON for tools, or as text with one line per field or item. Escapes control
 * characters, because much of the text comes from servers and contracts.
 */
public final class Output {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  public boolean isJson() {
    return json;
  }

  public void println(Object line) {
    spec.commandLine().getOut().println(UntrustedText.escape(line.toString()));
    spec.commandLine().getOut().flush();
  }

  /** Writes to standard error, which keeps the result clean for pipes. */
  public void note(String line) {
    spec.commandLine().getErr().println(UntrustedText.escape(line));
  }

  /** Prints a REST API response or a JSON tree, as text or as JSON. */
  public void print(Object result) {
    JsonNode response = ApiJson.MAPPER.valueToTree(result);
    if (json) {
      println(response);
    } else if (response.isArray()) {
      response.forEach(this::item);
    } else if (response.path("items").isArray()) {
      response.get("items").forEach(this::item);
    } else {
      facts("", response).forEach(this::fact);
    }
  }

  public void finding(Finding finding) {
    var isOk = finding.isOk();
    var verdict = isOk ? "ok   " : finding.good() ? "WARN " : "BAD  ";
    if (json) {
      println(ApiJson.MAPPER.writeValueAsString(finding));
    } else {
      println(verdict + finding.subject() + " " + finding.what());
    }
    if (!json && !isOk) {
      println("     " + finding.remedy());
    }
  }

  /** Prints one line of a command's progress. */
  public void say(String name, String text) {
    item(ApiJson.MAPPER.createObjectNode().put(name, text));
  }

  /** Prints a Java record or a JSON tree on one line. */
  public void item(Object result) {
    JsonNode item = ApiJson.MAPPER.valueToTree(result);
    println(json ? item : line(item));
  }

  private void fact(Fact fact) {
    println(fact.isList() ? fact.name() : "%-16s %s".formatted(fact.name(), fact.text()));
    if (fact.isList()) {
      fact.value().forEach(item -> println("  " + line(item)));
    }
  }

  private static String line(JsonNode item) {
    return facts("", item)
        .map(fact -> fact.name() + " " + (fact.isList() ? fact.value().size() : fact.text()))
        .collect(Collectors.joining("  "));
  }

  /** Flattens nested JSON objects to dot-separated field names, and skips empty values. */
  private static Stream<Fact> facts(String name, JsonNode value) {
    if (value.isNull() || (value.isContainer() && value.isEmpty())) {
      return Stream.empty();
    }
    if (!value.isObject()) {
      return Stream.of(new Fact(name, value));
    }
    return value.properties().stream()
        .flatMap(inner ->
            facts(name.isEmpty() ? inner.getKey() : name + "." + inner.getKey(), inner.getValue()));
  }

  private record Fact(String name, JsonNode value) {

    boolean isList() {
      return value.isArray() && value.get(0).isContainer();
    }

    String text() {
      var text =
          value.isArray()
              ? value.valueStream().map(JsonNode::asString).collect(Collectors.joining(", "))
              : value.asString();
      // A line feed in a value could forge another field.
      return text.replace("\n", "\\n");
    }
  }
}
