package network.superblock.service.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import network.superblock.messages.TopicLayout;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;
import org.springframework.util.unit.DataSize;

/**
 * Refuses settings that Spring or YAML would misread. Spring takes {@code retention: 7} for
 * milliseconds, {@code 1M} for a minute and a bare size for bytes, and it rounds a float to fit a
 * whole number. YAML turns {@code 0123} into 83, and {@code no} into false.
 */
public final class AmbiguousNumbers
    implements ConfigurationPropertiesBindHandlerAdvisor, InitializingBean {

  private static final Set<Class<?>> FRACTIONS = Set.of(double.class, Double.class);

  private final Environment environment;
  private final PlaceholdersResolver placeholders;

  AmbiguousNumbers(Environment environment) {
    this.environment = environment;
    this.placeholders = new PropertySourcesPlaceholdersResolver(environment);
  }

  /** Checks the settings that no class declares, such as Postgres's password. */
  @Override
  public void afterPropertiesSet() {
    var binder = Binder.get(environment);
    for (var name : UnknownSettings.OTHERS) {
      var _ = binder.bind(name, Bindable.of(String.class), apply(BindHandler.DEFAULT));
    }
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
        if (property != null && property.getName().equals(name)) {
          var type =
              target.getType().asCollection().getGeneric().resolve(target.getType().toClass());
          if (isOurs) {
            check(placeholders.resolvePlaceholders(property.getValue()), type);
          }
          checkYaml(property, type);
          if (result instanceof Duration duration) {
            checkRetention(duration, target.getAnnotation(RetentionPeriod.class));
          }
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
    if (type == Duration.class && String.valueOf(given).strip().matches("[-+]?\\d+M")) {
      throw new IllegalArgumentException(
          "M would mean minutes, not months. Write minutes as 5m, and a month as 30d");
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

  /** Refuses an unquoted value that YAML has turned into something else than the file shows. */
  private static void checkYaml(ConfigurationProperty property, Class<?> type) {
    var value = property.getValue();
    if (!(value instanceof Number || value instanceof Boolean)) {
      return;
    }
    var written = YamlText.at(property.getOrigin()).orElse(value.toString());
    if (written.equals(value.toString())) {
      return;
    }
    if (type == String.class || type == Path.class) {
      throw new IllegalArgumentException(
          "YAML does not read this value as it is written. Put it in quotes");
    }
    if (written.matches("[-+]?0[0-9_]+|.*:.*")) {
      throw new IllegalArgumentException(
          "YAML reads a number with a leading zero or a colon in another base. Write it in decimal");
    }
  }

  private void checkRetention(Duration given, @Nullable RetentionPeriod retention) {
    if (retention == null
        || given.compareTo(TopicLayout.MIN_RETENTION) >= 0
        || (given.isZero() && retention.zeroKeepsAll())
        || "devnet".equalsIgnoreCase(environment.getProperty("superblock.security.profile"))) {
      return;
    }
    throw new IllegalArgumentException(
        "a retention must be at least %dh, so that it outlasts L1's time to finality"
            .formatted(TopicLayout.MIN_RETENTION.toHours()));
  }
}
