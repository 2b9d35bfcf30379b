package dev.heddle.harness.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A rule that tells NullAway for which arguments a method's result is not null. */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Contract {
    /** Returns the rule in the syntax of JetBrains' annotation, such as {@code !null -> !null}. */
    String value();
}
