package dev.heddle.conformance;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * An annotation that marks a program: a static method that takes a {@code Host} and returns an outcome.
 *
 * <p>Each node calls the method once, on a thread that may block. One node returns the outcome; all other nodes return
 * null, and their actors keep running.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Allows {
    /** Returns the text of every outcome that is possible without Heddle. All other outcomes are forbidden. */
    String[] value();

    /** Returns the number of nodes. Several nodes form a cluster. */
    int nodes() default 1;

    /** Returns the settings of each node in HOCON. Akka's settings must be written as <code>akka { … }</code>. */
    String config() default "";

    /** Returns true if the program leaves an exception uncaught on purpose, for example to see an actor restart. */
    boolean throwsOnPurpose() default false;

    /** Returns true if the program has a data race on purpose, to observe its outcomes. */
    boolean racesOnPurpose() default false;

    /**
     * Returns true if the program terminates its actor system or uses the system's TCP support, and therefore cannot
     * run in an actor.
     */
    boolean needsOwnSystem() default false;
}
