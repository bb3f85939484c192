package network.superblock.service.settings;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.Origin;
import org.springframework.core.env.Environment;

/**
 * Stops a service that has a misspelt setting, which would silently leave the default in force.
 * Other unknown settings only get a warning, because they may be meant for another service or
 * release. Spring Boot's own check cannot tell the two apart, and ignores environment variables.
 */
public final class UnknownSettings
    implements ConfigurationPropertiesBindHandlerAdvisor, SmartInitializingSingleton {

  private static final Logger log = LoggerFactory.getLogger(UnknownSettings.class);
  static final String OURS = "network.superblock.";

  /**
   * Valid settings that no {@code @ConfigurationProperties} class declares, listed here so that
   * they are not reported as unknown.
   */
  static final List<String> OTHERS =
      List.of(
          "superblock.logs",
          "superblock.own-process",
          "superblock.postgres.migrations",
          "superblock.postgres.password",
          "superblock.postgres.pool",
          "superblock.postgres.schema",
          "superblock.postgres.url",
          "superblock.postgres.username");

  private final Set<String> roots = ConcurrentHashMap.newKeySet();
  private final Set<ConfigurationPropertyName> maps = ConcurrentHashMap.newKeySet();

  /** Known settings by normalized name, so that SLOT_DURATION and slot-duration are equal. */
  private final Map<String, ConfigurationPropertyName> known = new ConcurrentHashMap<>();

  private final Environment environment;

  UnknownSettings(Environment environment) {
    this.environment = environment;
    OTHERS.stream().map(ConfigurationPropertyName::of).forEach(this::know);
  }

  @Override
  public BindHandler apply(BindHandler handler) {
    return new AbstractBindHandler(handler) {
      @Override
      public <T> @Nullable Bindable<T> onStart(
          ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
        var type = target.getType().toClass();
        if (type.getName().startsWith(OURS)) {
          roots.add(name.getElement(0, Form.UNIFORM));
        }
        if (Map.class.isAssignableFrom(type)) {
          maps.add(name);
        }
        know(name);
        return super.onStart(name, target, context);
      }
    };
  }

  /** Checks the settings once all are bound, and before the service starts any work. */
  @Override
  public void afterSingletonsInstantiated() {
    for (var source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource named) {
        named.stream()
            .filter(this::isUnknown)
            .forEach(name -> report(name, named.getConfigurationProperty(name)));
      }
    }
  }

  private void know(ConfigurationPropertyName name) {
    known.put(letters(name), name);
  }

  private boolean isUnknown(ConfigurationPropertyName name) {
    return name.getNumberOfElements() > 1
        && roots.contains(name.getElement(0, Form.UNIFORM))
        && !known.containsKey(letters(name));
  }

  private void report(ConfigurationPropertyName name, @Nullable ConfigurationProperty property) {
    var intended = Misspellings.intended(name, known.values());
    if (intended.isPresent()) {
      throw new IllegalArgumentException(
          "%s is unknown. Did you mean %s? It comes from %s"
              .formatted(name, intended.get(), Origin.from(property)));
    }
    if (maps.stream().noneMatch(map -> map.isAncestorOf(name))) {
      warn(name, property);
    }
  }

  /**
   * Warns of an unknown setting, and lists the known ones beside it. It never shows the value,
   * which may be a secret.
   */
  private void warn(ConfigurationPropertyName name, @Nullable ConfigurationProperty property) {
    var parent = name.getParent();
    var others =
        known.values().stream()
            .filter(parent::isParentOf)
            .map(other -> other.getLastElement(Form.DASHED))
            .sorted()
            .collect(Collectors.joining(", "));
    log.warn(
        "nothing reads the setting {} ({}){}",
        name,
        Origin.from(property),
        others.isEmpty() ? "" : "; in " + parent + " there are " + others);
  }

  private static String letters(ConfigurationPropertyName name) {
    return name.toString().replaceAll("[^a-z0-9]", "");
  }
}
