/** The lines of the application: their coverage, measured with JaCoCo probes, and their literals. */
package dev.heddle.jvm.lines;
