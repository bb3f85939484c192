package network.superblock.acceptance;

import network.superblock.testkit.FixtureOrder;

/** Runs the classes that share a network one after the other, so that it starts only once. */
public final class NetworkOrder extends FixtureOrder {

  @Override
  protected int groupOf(Class<?> test) {
    return switch (SharedDevnet.kindFor(test)) {
      case ONE_JVM -> 0;
      case PROCESSES -> 1;
      case NONE -> 2;
    };
  }
}
