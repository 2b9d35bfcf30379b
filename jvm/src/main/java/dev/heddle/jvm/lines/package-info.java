/** The lines of the application that have run, measured with the probes of JaCoCo. */
package dev.heddle.jvm.lines;
