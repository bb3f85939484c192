package network.superblock.devnet.reference;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import jakarta.validation.constraints.NotEmpty;
import java.io.IOException;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.FileSystemResource;

/** Lists the settings of all services. Boot's own metadata would leave out the items of lists. */
final class SettingsPage {

  private static final String INTRODUCTION =
      """
      # Settings

      This page is generated from the services' `@ConfigurationProperties` records. A setting's full name is its
      heading, a dot and its row. Give it in YAML, as an argument (`--superblock.slot.seal-grace=250ms`), or in the
      environment (`SUPERBLOCK_SLOT_SEALGRACE=250ms`). A group's settings are required only if you use that group.

      A service does not start with a setting that shows its own mistake. It only warns of other unknown settings.

      - A duration or size lacks its unit, or a duration has the unit `M`, which would mean minutes.
      - A retention is shorter than `1h`, except in a devnet.
      - YAML would change an unquoted value: a float such as `3e21` for a whole number, a number with a leading zero,
        or text such as `0x1f` or `no`.
      - An address has a wrong EIP-55 checksum.
      - A name differs from a known one by a letter or two.
      """;

  /** The source files of the records, by their class names. */
  private final Map<String, Source> sources = new HashMap<>();

  private final List<PropertySource<?>> serviceDefaults = new ArrayList<>();
  private final StringBuilder page = new StringBuilder(INTRODUCTION);

  private record Source(Path module, String text) {}

  private SettingsPage() {}

  static String text() throws IOException, ReflectiveOperationException {
    var settings = new SettingsPage();
    for (var folder : List.of("../..", "../../libs")) {
      try (var modules = Files.list(Path.of(folder))) {
        for (var module : modules.sorted().toList()) {
          settings.read(module);
        }
      }
    }
    return settings.write();
  }

  private void read(Path module) throws IOException {
    var java = module.resolve("src/main/java");
    if (!Files.isDirectory(java)) {
      return;
    }
    try (var files = Files.walk(java)) {
      for (var file : files.filter(it -> it.toString().endsWith("Properties.java")).toList()) {
        var name = java.relativize(file).toString().replace(".java", "").replace('/', '.');
        sources.put(name, new Source(module, Files.readString(file)));
      }
    }
    var service = module.getFileName().toString();
    var yaml = new FileSystemResource(module.resolve("src/main/resources/" + service + ".yml"));
    if (yaml.exists()) {
      serviceDefaults.addAll(new YamlPropertySourceLoader().load(service, yaml));
    }
  }

  private String write() throws ReflectiveOperationException {
    var groups = new TreeMap<String, Class<?>>();
    for (var name : sources.keySet()) {
      var type = Class.forName(name);
      var annotation = type.getAnnotation(ConfigurationProperties.class);
      if (annotation != null) {
        groups.put(annotation.value(), type);
      }
    }
    for (var group : groups.entrySet()) {
      var module = sourceOf(group.getValue()).module();
      page.append("\n## ").append(group.getKey()).append("\n\n");
      page.append(commentOf(group.getValue()).getFirst()).append("\n\n");
      page.append(
          module.startsWith("../../libs")
              ? "Several services read these."
              : "`" + module.getFileName() + "` reads these.");
      page.append("\n\n| Setting | Type | Default | Meaning |\n|---|---|---|---|\n");
      addRows(group.getKey(), "", group.getValue());
    }
    return page.toString();
  }

  private void addRows(String prefix, String path, Class<?> group) throws NoSuchMethodException {
    var types = Stream.of(group.getRecordComponents()).map(RecordComponent::getType);
    var constructor = group.getDeclaredConstructor(types.toArray(Class<?>[]::new));
    for (var setting : constructor.getParameters()) {
      var name = path + DataObjectPropertyName.toDashedForm(setting.getName());
      var type = setting.getParameterizedType();
      var defaults = defaultOf(setting) + overridesOf(prefix + "." + name);
      var meaning = meaningOf(group, setting);
      page.append("| `%s` | %s | %s | %s |\n".formatted(name, nameOf(type), defaults, meaning));
      if (type instanceof ParameterizedType collection) {
        name += setting.getType() == Map.class ? ".<key>" : "[n]";
        type = List.of(collection.getActualTypeArguments()).getLast();
      }
      if (type instanceof Class<?> nested && isGroup(nested)) {
        addRows(prefix, name + ".", nested);
      }
    }
  }

  private boolean isGroup(Class<?> type) {
    return type.isRecord() && sources.containsKey(type.getNestHost().getName());
  }

  private String nameOf(Type type) {
    if (type instanceof ParameterizedType collection) {
      return Stream.of(collection.getActualTypeArguments())
          .map(this::nameOf)
          .collect(joining(" to ", nameOf(collection.getRawType()) + " of ", ""));
    }
    var plain = (Class<?>) type;
    var name = isGroup(plain) ? "group" : plain.getSimpleName();
    if (plain.isEnum()) {
      name = Stream.of(plain.getEnumConstants()).map(it -> "`" + it + "`").collect(joining(", "));
    }
    return name.toLowerCase(Locale.ROOT);
  }

  private static String defaultOf(Parameter setting) {
    var given = setting.getAnnotation(DefaultValue.class);
    if (given != null && given.value().length > 0) {
      return "`" + String.join(",", given.value()) + "`";
    }
    var optional = given != null || setting.getAnnotatedType().isAnnotationPresent(Nullable.class);
    return optional && !setting.isAnnotationPresent(NotEmpty.class) ? "none" : "required";
  }

  private String overridesOf(String name) {
    return serviceDefaults.stream()
        .filter(service -> service.containsProperty(name))
        .map(service -> "; %s has `%s`".formatted(service.getName(), service.getProperty(name)))
        .collect(joining());
  }

  private String meaningOf(Class<?> group, Parameter setting) {
    var tag = setting.getName() + " ";
    return commentOf(group).stream()
        .filter(part -> part.startsWith(tag))
        .map(part -> part.substring(tag.length()).replace("|", "\\|"))
        .findFirst()
        .orElseThrow(() -> new AssertionError(group.getName() + " lacks @param " + tag));
  }

  /** Returns a record's comment as Markdown: its text, and then each parameter's name and text. */
  private List<String> commentOf(Class<?> group) {
    var found =
        Pattern.compile("(?s).*/\\*\\*(.*?)\\*/[^;{]*record " + group.getSimpleName() + "\\(")
            .matcher(sourceOf(group).text());
    var markdown =
        (found.lookingAt() ? found.group(1) : "")
            .replaceAll("(?m)^ *\\*|<p>", "")
            .replaceAll("\\s+", " ")
            .replaceAll("\\{@(?:code|link) #?([^}]*)}", "`$1`");
    for (var component : group.getRecordComponents()) {
      var name = "`" + component.getName() + "`";
      markdown = markdown.replace(name, DataObjectPropertyName.toDashedForm(name));
    }
    return Stream.of(markdown.split("@param", -1)).map(String::strip).toList();
  }

  private Source sourceOf(Class<?> group) {
    return requireNonNull(sources.get(group.getNestHost().getName()));
  }
}
