/**
 * The Maven plugin. Each goal runs the command line in a separate JVM with the project's test classpath, and turns
 * its JSON into reports.
 */
package dev.heddle.maven;
