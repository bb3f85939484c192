package network.superblock.testkit;

import java.util.Collections;
import java.util.Comparator;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * Runs the classes that share a fixture one after the other, so that it starts only once. They run
 * in the order of their names, or in a random order with {@code -Dshuffle=<seed>}.
 */
public abstract class FixtureOrder implements ClassOrderer {

  /** Returns the position of a class's group. Classes that share a fixture have the same one. */
  protected abstract int groupOf(Class<?> test);

  @Override
  public final void orderClasses(ClassOrdererContext context) {
    var classes = context.getClassDescriptors();
    classes.sort(Comparator.comparing(it -> it.getTestClass().getName()));
    context
        .getConfigurationParameter("shuffle")
        .ifPresent(
            seed -> Collections.shuffle(classes, new java.util.Random(Long.parseLong(seed))));
    classes.sort(Comparator.comparingInt(it -> groupOf(it.getTestClass())));
  }
}
