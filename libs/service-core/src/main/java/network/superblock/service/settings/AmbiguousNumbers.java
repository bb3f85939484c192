package network.superblock.service.settings;

import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;
import org.springframework.util.unit.DataSize;

/**
 * Refuses numbers in our settings that Spring would misread. It takes {@code retention: 7} for
 * milliseconds and a bare size for bytes, and it rounds a float to fit a whole number.
 */
public final class AmbiguousNumbers implements ConfigurationPropertiesBindHandlerAdvisor {

  private static final Set<Class<?>> FRACTIONS = Set.of(double.class, Double.class);

  private final PlaceholdersResolver placeholders;

  AmbiguousNumbers(Environment environment) {
    this.placeholders = new PropertySourcesPlaceholdersResolver(environment);
  }

  @Override
  public BindHandler apply(BindHandler handler) {
    return new AbstractBindHandler(handler) {
      private boolean isOurs;

      @Override
      public <T> @Nullable Bindable<T> onStart(
          ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
        if (context.getDepth() == 0) {
          isOurs = target.getType().toClass().getName().startsWith(UnknownSettings.OURS);
        }
        return super.onStart(name, target, context);
      }

      @Override
      public @Nullable Object onSuccess(
          ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        var property = context.getConfigurationProperty();
        if (isOurs && property != null && property.getName().equals(name)) {
          check(placeholders.resolvePlaceholders(property.getValue()), target.getType().toClass());
        }
        return super.onSuccess(name, target, context, result);
      }
    };
  }

  private static void check(@Nullable Object given, Class<?> type) {
    var isBareNumber = String.valueOf(given).strip().matches("[-+]?0*[1-9]\\d*");
    if (isBareNumber && type == Duration.class) {
      throw new IllegalArgumentException("a duration needs its unit, as in 500ms, 12s or 7d");
    }
    if (isBareNumber && type == DataSize.class) {
      throw new IllegalArgumentException("a size needs its unit, as in 512KB or 16GB");
    }
    if (given instanceof Double && !FRACTIONS.contains(type)) {
      throw new IllegalArgumentException(
          "YAML reads this value as a floating-point number, which would be rounded. Put it in"
              + " quotes, and write an amount as a whole number of its smallest unit");
    }
  }
}
