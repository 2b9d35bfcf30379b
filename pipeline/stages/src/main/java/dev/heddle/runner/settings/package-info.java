/**
 * The settings of a run. {@code Settings} is the table from which the command-line options, the build properties and
 * environment variables, and the reference page are derived.
 */
package dev.heddle.runner.settings;
