/**
 * Executions as space-time diagrams: {@link dev.heddle.report.SpaceTime} lays out a recorded execution,
 * {@code page} shows it in a browser, and {@code export} writes it for other tools.
 */
package dev.heddle.report;
