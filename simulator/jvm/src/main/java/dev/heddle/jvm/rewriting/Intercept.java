package dev.heddle.jvm.rewriting;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Annotations that make a public static method intercept a JDK member. An interception needs no other
 * declaration.
 *
 * <p>A member is named like {@code java.lang.Thread.sleep}. If its name differs between Linux and macOS, the names are
 * separated by {@code |}. A trailing {@code ?} marks a member that only one of these systems has. Any other
 * interception inside the JDK must match, or Heddle does not start.
 *
 * <p>The intercepting method takes the receiver, if there is one, and then the arguments. It may declare any reference
 * type as {@code Object}. If several methods match a member, the method with the most parameters intercepts it.
 */
public final class Intercept {
    private Intercept() {}

    /** The classes in which calls are intercepted. */
    public enum Callers {
        ALL, JDK, CODE_UNDER_TEST
    }

    /** Replaces calls and method references. The method runs on every thread, and may make the original call. */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Call {
        String[] value();

        Callers by() default Callers.ALL;
    }

    /**
     * Runs before each call, on every thread. The intercepting method may omit trailing parameters. For a
     * constructor, it does not receive the new object.
     */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface BeforeCall {
        String[] value();

        Callers by() default Callers.ALL;
    }

    /**
     * Replaces the body of a method. The intercepting method may omit trailing parameters. A native method is
     * replaced on every thread, because its original is lost.
     */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Body {
        String[] value();

        /**
         * The name of a public static method of the same class that returns false if the original body has to run. By
         * default, the body is replaced on all threads of a simulation.
         */
        String when() default "";
    }

    /** Runs before the body of a method, on every thread. The intercepting method may omit trailing parameters. */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface BeforeBody {
        String[] value();
    }

    /**
     * Replaces the calls that the JDK makes to one of its native methods. The intercepting method may omit trailing
     * parameters, and has the same return type as the native method.
     */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Native {
        String[] value();

        /** The method that decides whether a call is replaced; see {@link Body#when}. */
        String when() default "";
    }

    /**
     * Redirects the JDK's accesses to one of its static reference fields, on every thread. The intercepting
     * method takes the real value and the field's name, and returns the value that is read.
     */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Field {
        String[] value();

        /** The method that takes a new value, the real value and the field's name, and returns the value to assign. */
        String assignedBy();
    }

    /** Replaces the value that is read from a static field. The method receives the real value, on every thread. */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Read {
        String[] value();

        Callers by() default Callers.JDK;
    }
}
