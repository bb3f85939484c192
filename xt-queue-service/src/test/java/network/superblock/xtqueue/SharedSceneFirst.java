package network.superblock.xtqueue;

import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * Runs the classes that share a {@link QueueScene} one after the other. Any other network takes the
 * broker, and the scene's queue would then have to start again.
 */
public final class SharedSceneFirst implements ClassOrderer {

  @Override
  public void orderClasses(ClassOrdererContext context) {
    context
        .getClassDescriptors()
        .sort(
            Comparator.comparing((ClassDescriptor test) -> !sharesTheScene(test.getTestClass()))
                .thenComparing(test -> test.getTestClass().getName()));
  }

  private static boolean sharesTheScene(Class<?> test) {
    return Stream.of(test.getDeclaredFields()).anyMatch(it -> it.getType() == QueueScene.class);
  }
}
