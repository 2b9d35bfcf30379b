/** The actor systems within processes: those of a scenario, and those of existing tests. */
package dev.heddle.akka.process;
