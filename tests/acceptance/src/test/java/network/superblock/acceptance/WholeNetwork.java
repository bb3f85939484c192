package network.superblock.acceptance;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test class that needs a whole network. If its constructor takes a {@link TestDevnet}, it
 * gets a shared one. Otherwise it starts its own, and no other network runs in its JVM meanwhile.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("acceptance")
@ExtendWith(SharedDevnet.class)
public @interface WholeNetwork {

  /** Tags a class that asserts nothing about speed. Two JVMs share these, after all others. */
  String UNTIMED = "untimed";

  /**
   * Tags a class that runs beside two others on a shared network. It must send from {@link
   * TestDevnet#newUsers new users} only, stop no service, and assert nothing about others' traffic.
   */
  String CONCURRENT = "concurrent";
}
