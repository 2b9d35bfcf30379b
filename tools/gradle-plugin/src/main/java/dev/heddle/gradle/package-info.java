/** The Gradle plugin, which configures a test task for the engine of {@code heddle-junit}. */
package dev.heddle.gradle;
