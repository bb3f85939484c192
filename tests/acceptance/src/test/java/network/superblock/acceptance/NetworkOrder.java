package network.superblock.acceptance;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/** Runs the classes that share a network one after the other, so that it starts only once. */
public final class NetworkOrder implements ClassOrderer {

  @Override
  public void orderClasses(ClassOrdererContext context) {
    context
        .getClassDescriptors()
        .sort(
            Comparator.comparing(
                ClassDescriptor::getTestClass,
                Comparator.comparing(SharedDevnet::kindFor).thenComparing(Class::getName)));
  }
}
