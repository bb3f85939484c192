package network.superblock.service.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Finds how a value is written in its YAML file. Spring keeps only what YAML has made of it. */
final class YamlText {

  private YamlText() {}

  /** Returns the text of the scalar at an origin, or nothing if the origin is not in a file. */
  static Optional<String> at(@Nullable Origin origin) {
    if (origin instanceof PropertySourceOrigin source) {
      return at(source.getOrigin());
    }
    if (!(origin instanceof TextResourceOrigin text)) {
      return Optional.empty();
    }
    var file = text.getResource();
    var location = text.getLocation();
    if (file == null || location == null) {
      return Optional.empty();
    }
    try (var reader = new UnicodeReader(file.getInputStream())) {
      for (var event : new Yaml().parse(reader)) {
        if (event instanceof ScalarEvent scalar
            && scalar.getStartMark().getLine() == location.getLine()
            && scalar.getStartMark().getColumn() == location.getColumn()) {
          return Optional.of(scalar.getValue());
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
