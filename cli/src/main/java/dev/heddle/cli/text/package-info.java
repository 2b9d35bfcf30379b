/** Helpers for text on the command line: terminal detection, truncation, progress. */
package dev.heddle.cli.text;
