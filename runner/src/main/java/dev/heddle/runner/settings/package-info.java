/**
 * The settings of a run. {@code Settings} is the table from which the command line's options, the properties and
 * environment variables of builds, and the reference page are derived.
 */
package dev.heddle.runner.settings;
