/** The debugger's terminal. */
package dev.heddle.cli.console;
