package network.superblock.service.settings;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a setting that says how long data is kept. {@link AmbiguousNumbers} refuses one that is too
 * short, except in a devnet.
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface RetentionPeriod {

  /** Whether zero means that nothing is deleted. */
  boolean zeroKeepsAll() default false;
}
