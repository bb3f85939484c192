package network.superblock.service.settings;

import static java.util.Comparator.comparing;

import java.util.Locale;
import network.superblock.service.lifecycle.Failures;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.origin.Origin;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.convert.ConversionException;
import org.springframework.validation.FieldError;

/**
 * Says in a sentence which setting keeps a service from starting, and what to do. Never shows a
 * setting's value, which may be a secret.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class WrongSettingAnalyzer implements FailureAnalyzer {

  @Override
  public @Nullable FailureAnalysis analyze(Throwable failure) {
    var binding = Failures.find(failure, BindException.class).orElse(null);
    for (var cause : Failures.causes(failure).toList()) {
      if (cause instanceof BindValidationException invalid) {
        var errors = invalid.getValidationErrors();
        // Report the alphabetically first invalid setting, as Spring's errors are unordered.
        var first =
            errors.getAllErrors().stream()
                .map(FieldError.class::cast)
                .min(comparing(FieldError::getField))
                .orElseThrow();
        var name = errors.getName() + "." + DataObjectPropertyName.toDashedForm(first.getField());
        return analysis(name + " " + first.getDefaultMessage(), "", failure);
      }
      if (cause instanceof ConversionException && binding != null) {
        var origin = Origin.from(binding);
        var target = binding.getTarget().getType();
        var element = target.asCollection().getGeneric().resolve(target.toClass());
        var type = expected(element.getSimpleName());
        var source = origin == null ? "" : " It comes from " + origin + ".";
        var why =
            Failures.causes(cause)
                .filter(it -> it instanceof IllegalArgumentException && isOurs(it))
                .map(it -> ": " + it.getMessage())
                .findFirst()
                .orElse("");
        return analysis(binding.getName() + " cannot be read as " + type + why, source, failure);
      }
      if (cause instanceof IllegalArgumentException && isOurs(cause)) {
        var message = String.valueOf(cause.getMessage());
        if (binding != null && !message.startsWith("superblock.")) {
          message = binding.getName() + ": " + message;
        }
        return analysis(message, "", failure);
      }
    }
    return null;
  }

  private static boolean isOurs(Throwable failure) {
    var frames = failure.getStackTrace();
    return frames.length > 0 && frames[0].getClassName().startsWith(UnknownSettings.OURS);
  }

  private static FailureAnalysis analysis(String what, String origin, Throwable failure) {
    var name = what.replaceFirst("(?s)^(superblock\\.[a-z0-9.-]*[a-z0-9])?.*", "$1");
    var variable = name.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT);
    var action =
        name.isEmpty()
            ? "Correct the service's settings."
            : "Correct the service's settings; in the environment this one is %s."
                .formatted(variable);
    return new FailureAnalysis(
        what,
        action + origin + " docs/operators/install.md tells where settings come from.",
        failure);
  }

  private static String expected(String type) {
    return switch (type) {
      case "Duration" -> "a duration such as 500ms, 12s or PT1M";
      case "DataSize" -> "a size such as 512KB or 16GB";
      case "Instant" -> "a time such as 2026-01-31T12:00:00Z";
      case "URI" -> "an address such as http://host:8545";
      case "Address" -> "20 bytes in hex (in YAML, with quotes)";
      case "short", "int", "long", "Integer", "Long", "BigInteger" -> "a whole number";
      default -> type;
    };
  }
}
