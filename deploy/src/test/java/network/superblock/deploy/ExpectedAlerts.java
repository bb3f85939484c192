package network.superblock.deploy;

import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Finds the alerts that a test tells {@code RecordedMetrics} to expect. It parses the source, so a
 * comment or a stray string does not count.
 */
final class ExpectedAlerts extends TreeScanner<@Nullable Void, List<String>> {

  private static final Pattern NAME = Pattern.compile("^\"(\\w+)\"");
  private static final Pattern LABELS = Pattern.compile("\"\\{alertname=\\W+(\\w+)");

  private ExpectedAlerts() {}

  static List<String> in(String source) {
    var file = SimpleJavaFileObject.forSource(URI.create("string:///Test.java"), source);
    var javac =
        (JavacTask)
            ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, null, List.of("-proc:none"), null, List.of(file));
    var alerts = new ArrayList<String>();
    try {
      new ExpectedAlerts().scan(javac.parse(), alerts);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return alerts;
  }

  @Override
  public @Nullable Void visitMethodInvocation(MethodInvocationTree call, List<String> alerts) {
    var method = call.getMethodSelect().toString();
    switch (method.substring(method.lastIndexOf('.') + 1)) {
      case "assertRaises", "expectFired" -> alerts.addAll(inArguments(call, NAME));
      case "expect", "expectAmong" -> alerts.addAll(inArguments(call, LABELS));
      default -> {}
    }
    return super.visitMethodInvocation(call, alerts);
  }

  private static List<String> inArguments(MethodInvocationTree call, Pattern alert) {
    return call.getArguments().stream()
        .flatMap(argument -> alert.matcher(argument.toString()).results())
        .map(match -> match.group(1))
        .toList();
  }
}
