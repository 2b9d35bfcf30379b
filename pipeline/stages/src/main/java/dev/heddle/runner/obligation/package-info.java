/**
 * The obligations of a pass, and the evidence for each. Everything here is a function of plain data, so that
 * {@code merge} can judge a search without the scenario's classes, and a test without running anything.
 */
package dev.heddle.runner.obligation;
