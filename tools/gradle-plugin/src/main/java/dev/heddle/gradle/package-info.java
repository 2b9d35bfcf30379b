/** The Gradle plugin, which configures a test task for the {@code heddle-junit} engine. */
package dev.heddle.gradle;
