package network.superblock.cli.xt;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.superblock.api.ApiJson;
import network.superblock.api.StrictJson;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtSubmission;
import network.superblock.cli.command.RefusedException;
import network.superblock.ethereum.Address;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.InvalidNullException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads a user's JSON from a file, or from standard input for the name {@code -}. */
final class XtFiles {

  private static final JsonMapper JSON = StrictJson.configure(ApiJson.MAPPER.rebuild()).build();

  private XtFiles() {}

  static XtSubmission signed(String file) throws IOException {
    var json = read(file);
    if (json.has("legs")) {
      throw new RefusedException(file + " holds unsigned calls. Add --key-file to sign them");
    }
    return bind(file, json, XtSubmission.class);
  }

  /**
   * Reads an unsigned xT from JSON. With a single sender, its calls may omit {@code from}.
   *
   * @throws RefusedException if a call is malformed, or is not from one of {@code senders}
   */
  static UnsignedXt calls(String file, List<Address> senders) throws IOException {
    var json = read(file);
    if (json.has("transactions")) {
      throw new RefusedException(file + " holds a signed xT. Leave out --key-file");
    }
    for (var leg : json.path("legs")) {
      for (var call : leg.path("calls")) {
        if (call instanceof ObjectNode fields && !call.hasNonNull("from")) {
          if (senders.size() > 1) {
            throw new RefusedException(
                "with several keys, each call needs a \"from\": one of " + senders);
          }
          fields.put("from", senders.getFirst().toString());
        }
      }
    }
    var xt = bind(file, json, UnsignedXt.class);
    var callers =
        xt.legs().stream().flatMap(leg -> leg.calls().stream()).map(UnsignedXt.UnsignedCall::from);
    for (var from : Stream.concat(callers, Stream.ofNullable(xt.serveFrom())).toList()) {
      if (!senders.contains(from)) {
        throw new RefusedException(
            "a call is from %s, but the key files are those of %s".formatted(from, senders));
      }
    }
    return xt;
  }

  private static JsonNode read(String file) throws IOException {
    try {
      var bytes = file.equals("-") ? System.in.readAllBytes() : Files.readAllBytes(Path.of(file));
      return JSON.readTree(bytes);
    } catch (JacksonException e) {
      // Jackson's message quotes the file, which may be a key file by mistake.
      throw mistake(file, e)
          .orElseGet(() -> new RefusedException(file + " is not JSON" + StrictJson.locationOf(e)));
    } catch (NoSuchFileException _) {
      throw new RefusedException("there is no file " + file + ". Check the path");
    }
  }

  /**
   * Deserializes a file's JSON, and reports errors with their JSON path. Unknown fields are errors,
   * because a call with a misspelt {@code to} would create a contract.
   */
  private static <T> T bind(String file, JsonNode json, Class<T> type) {
    if (!json.isObject()) {
      throw malformed(file, "it holds no JSON object");
    }
    try {
      return JSON.treeToValue(json, type);
    } catch (JacksonException e) {
      var jsonPath =
          e.getPath().stream()
              .map(step -> "/" + (step.getIndex() < 0 ? step.getPropertyName() : step.getIndex()))
              .collect(Collectors.joining());
      var why =
          switch (e) {
            case UnrecognizedPropertyException _ -> "there is no such field";
            case InvalidNullException _ -> "it is missing or null";
            default ->
                e.getCause() instanceof IllegalArgumentException cause
                    ? cause.getMessage()
                    : "it has the wrong type";
          };
      throw mistake(file, e)
          .orElseGet(() -> malformed(file, (jsonPath.isEmpty() ? "" : jsonPath + ": ") + why));
    }
  }

  private static Optional<RefusedException> mistake(String file, JacksonException failure) {
    return StrictJson.mistakeIn(failure).map(mistake -> malformed(file, "the field " + mistake));
  }

  private static RefusedException malformed(String file, String why) {
    return new RefusedException(
        "%s is malformed: %s. See docs/apps/submit.md".formatted(file, why));
  }
}
