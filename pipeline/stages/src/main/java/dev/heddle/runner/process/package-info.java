/** The process: its command line, its interrupts, and child JVMs. Independent of targets. */
package dev.heddle.runner.process;
