/** The application's line coverage, measured with JaCoCo probes. */
package dev.heddle.jvm.lines;
