/** A program that resolves Maven coordinates with Maven Resolver. It runs in a JVM of its own. */
package dev.heddle.resolver;
