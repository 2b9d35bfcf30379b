/** Reflective access to private members, and to Scala's values without a dependency on Scala. */
package dev.heddle.api.internal.reflection;
