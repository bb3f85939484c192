package network.superblock.api;

import java.math.BigInteger;
import java.util.Optional;
import java.util.Set;
import network.superblock.protocol.UntrustedText;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.json.JsonMapper;

/** The rules for JSON that users write, in requests and in files alike. */
public final class StrictJson {

  /** The start of Jackson's message for a repeated field, which has no exception of its own. */
  private static final String DUPLICATE = "Duplicate Object property ";

  private static final Set<Class<?>> WHOLE_NUMBERS =
      Set.of(int.class, long.class, Integer.class, Long.class, BigInteger.class);

  private StrictJson() {}

  /** Makes a mapper refuse unknown fields, repeated fields, and fractions for whole numbers. */
  public static JsonMapper.Builder configure(JsonMapper.Builder mapper) {
    return mapper
        .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT);
  }

  /**
   * Describes a repeated field or a wrong number, starting with the field's name. Returns empty for
   * any other failure.
   */
  public static Optional<String> mistakeIn(JacksonException failure) {
    var message = String.valueOf(failure.getOriginalMessage());
    return switch (failure) {
      case InputCoercionException _ -> Optional.of(pathOf(failure) + " is out of range");
      case InvalidFormatException e when WHOLE_NUMBERS.contains(e.getTargetType()) ->
          Optional.of(pathOf(failure) + " must be a whole number, in decimal digits");
      case StreamReadException _ when message.startsWith(DUPLICATE) ->
          Optional.of(
              UntrustedText.clean(message.substring(DUPLICATE.length()))
                  + " is given twice"
                  + locationOf(failure));
      default -> Optional.empty();
    };
  }

  /** Returns the field at which reading failed, such as {@code legs[0].chainId}. */
  public static String pathOf(JacksonException failure) {
    var path = new StringBuilder();
    for (var step : failure.getPath()) {
      if (step.getPropertyName() == null) {
        path.append("[" + step.getIndex() + "]");
      } else {
        path.append(path.isEmpty() ? "" : ".").append(step.getPropertyName());
      }
    }
    return path.toString();
  }

  /** Returns a failure's line and column in parentheses, after a space; empty if unknown. */
  public static String locationOf(JacksonException failure) {
    var at = failure.getLocation();
    return at == null || at.getLineNr() < 1
        ? ""
        : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")";
  }
}
