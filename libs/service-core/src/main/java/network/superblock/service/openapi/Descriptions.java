package network.superblock.service.openapi;

import com.github.therapi.runtimejavadoc.Comment;
import com.github.therapi.runtimejavadoc.Link;
import com.github.therapi.runtimejavadoc.RuntimeJavadoc;
import com.github.therapi.runtimejavadoc.ToHtmlStringCommentVisitor;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Turns the Javadoc of the API's types into Markdown. Only {@code api} and {@code
 * contract-bindings} keep their comments in their jars, so other types have no description.
 */
final class Descriptions {

  private Descriptions() {}

  /** Returns a type's Javadoc as Markdown. For an enum, appends its documented constants. */
  static Optional<String> of(Class<?> type, JsonMapper json) {
    var text = new StringBuilder(markdownOf(RuntimeJavadoc.getJavadoc(type).getComment()) + "\n");
    if (type.isEnum()) {
      for (var constant : type.getEnumConstants()) {
        var meaning = markdownOf(RuntimeJavadoc.getJavadoc((Enum<?>) constant).getComment());
        if (!meaning.isEmpty()) {
          text.append("\n- `" + json.convertValue(constant, String.class) + "`: " + meaning);
        }
      }
    }
    return Optional.of(text.toString().strip()).filter(it -> !it.isEmpty());
  }

  /** Returns the Javadoc of a Java record's component, as Markdown. */
  static Optional<String> ofComponent(Class<?> record, String component) {
    return RuntimeJavadoc.getJavadoc(record).getRecordComponents().stream()
        .filter(it -> it.getName().equals(component))
        .map(it -> markdownOf(it.getComment()))
        .findFirst();
  }

  private static String markdownOf(Comment comment) {
    var markdown =
        new ToHtmlStringCommentVisitor() {
          @Override
          public void inlineTag(String name, String value) {
            commentText("`" + value.strip() + "`");
          }

          @Override
          public void inlineLink(Link link) {
            inlineTag("code", link.getLabel());
          }
        };
    comment.visit(markdown);
    return markdown.build().replaceAll("(\\s|<p>)+", " ").strip();
  }
}
