/** The way in for code that runs inside a test framework's JVM: JUnit, Gradle, and {@code Heddle.fuzz}. */
package dev.heddle.runner.embedded;
