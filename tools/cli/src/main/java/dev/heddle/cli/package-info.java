/**
 * The command line, a thin layer over the runner. There is one class per command; options that several
 * commands share are mixins. Only this package exits the process.
 */
package dev.heddle.cli;
