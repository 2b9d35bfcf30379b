/** The way in for Maven, sbt and {@code init}, which send their request to a JVM of its own. */
package dev.heddle.runner.fork;
