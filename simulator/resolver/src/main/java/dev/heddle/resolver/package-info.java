/** A program that resolves Maven coordinates with Maven Resolver. It runs in a separate JVM. */
package dev.heddle.resolver;
