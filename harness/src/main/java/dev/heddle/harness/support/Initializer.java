package dev.heddle.harness.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A method that completes the construction of its object: the fields that it assigns are not read before it has run.
 * NullAway recognizes this annotation by its simple name.
 */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.METHOD)
public @interface Initializer {}
