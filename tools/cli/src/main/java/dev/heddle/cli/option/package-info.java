/** The options of the commands. */
package dev.heddle.cli.option;
