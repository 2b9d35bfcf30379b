/** The processes of a simulation, the machines that they run on, and the simulated JVM that holds them. */
package dev.heddle.jvm.process;
