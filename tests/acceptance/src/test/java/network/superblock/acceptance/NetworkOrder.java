package network.superblock.acceptance;

import network.superblock.testkit.FixtureOrder;

/** Runs the classes that share a network one after the other, so that it starts only once. */
public final class NetworkOrder extends FixtureOrder {

  @Override
  protected int groupOf(Class<?> test) {
    return SharedDevnet.kindFor(test).ordinal();
  }
}
