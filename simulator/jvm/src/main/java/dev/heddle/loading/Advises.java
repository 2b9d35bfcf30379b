package dev.heddle.loading;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * The classes in which a piece of advice applies. Only these classes are woven. If their library is on the classpath
 * and the advice does not apply, the classpath is rejected, because the simulation would be incomplete.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface Advises {
    /** The class names. A name that ends with {@code *} matches all names with that prefix. */
    String[] value();

    /** The names of the advised methods, each of which the classes must declare or call. */
    String[] method();

    /** A class that exists only in the versions that need the advice. By default, any class of the same package. */
    String ifPresent() default "";

    /**
     * An interface name prefix. If it is set, the advice applies in every class, in any package, that directly
     * implements such an interface. {@link #value} and {@link #method} are then empty.
     */
    String implementing() default "";

    /**
     * A class name prefix. The advice also applies in each Scala object with that prefix that has an atomic counter.
     */
    String countersIn() default "";

    /** True if a classpath is usable without the advice, for example because the advice only saves time. */
    boolean optional() default false;
}
