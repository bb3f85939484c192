package network.superblock.xtqueue;

import java.util.stream.Stream;
import network.superblock.testkit.FixtureOrder;

/**
 * Runs the classes that share a {@link QueueScene} one after the other. Any other network takes the
 * broker, and the scene's queue would then have to start again.
 */
public final class SharedSceneFirst extends FixtureOrder {

  @Override
  protected int groupOf(Class<?> test) {
    return Stream.of(test.getDeclaredFields()).anyMatch(it -> it.getType() == QueueScene.class)
        ? 0
        : 1;
  }
}
