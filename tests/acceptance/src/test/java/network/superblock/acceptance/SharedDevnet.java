package network.superblock.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import network.superblock.acceptance.crash.ProcessDevnet;
import network.superblock.embedded.DataDirectory;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Keeps at most one network running, and gives it to the constructors of test classes. A network
 * stops before the first class that does not take it. {@link NetworkOrder} keeps the classes of one
 * network together.
 */
final class SharedDevnet implements BeforeAllCallback, ParameterResolver {

  private static final Namespace NAMESPACE = Namespace.create(SharedDevnet.class);

  /** Says which shared network a class takes. */
  enum Kind {
    ONE_JVM,
    PROCESSES,
    NONE
  }

  private record Running(TestDevnet network, Path data) implements AutoCloseable {
    @Override
    public void close() {
      network.close();
      DataDirectory.delete(data);
    }
  }

  static Kind kindFor(Class<?> test) {
    return Stream.of(test.getDeclaredConstructors())
        .flatMap(constructor -> Stream.of(constructor.getParameterTypes()))
        .filter(TestDevnet.class::isAssignableFrom)
        .map(type -> type == ProcessDevnet.class ? Kind.PROCESSES : Kind.ONE_JVM)
        .findFirst()
        .orElse(Kind.NONE);
  }

  @Override
  public void beforeAll(ExtensionContext test) {
    if (kindFor(test.getRequiredTestClass()) == Kind.NONE) {
      stop(test);
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
    return TestDevnet.class.isAssignableFrom(parameter.getParameter().getType());
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext test) {
    var inProcesses = parameter.getParameter().getType() == ProcessDevnet.class;
    var running = store(test).get(Running.class, Running.class);
    if (running != null && (running.network() instanceof ProcessDevnet) != inProcesses) {
      stop(test);
    }
    return store(test)
        .computeIfAbsent(Running.class, _ -> start(inProcesses), Running.class)
        .network();
  }

  private static Running start(boolean inProcesses) {
    try {
      var data = Files.createTempDirectory("superblock-acceptance");
      return new Running(inProcesses ? ProcessDevnet.start(data) : WatchedDevnet.start(data), data);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void stop(ExtensionContext test) {
    var running = store(test).remove(Running.class, Running.class);
    if (running != null) {
      running.close();
    }
  }

  /** JUnit closes what is left in this store after the last class. */
  private static Store store(ExtensionContext test) {
    return test.getRoot().getStore(NAMESPACE);
  }
}
