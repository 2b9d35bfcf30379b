/**
 * The Maven plugin. Each goal runs the CLI in a separate JVM with the project's test classpath, and turns
 * its JSON output into reports.
 */
package dev.heddle.maven;
