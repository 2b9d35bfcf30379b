/**
 * The simulated JVM: threads, waiting, clocks, random numbers and static state. It runs the JDK's real classes, and
 * controls only which thread runs and what time it is. It knows nothing about actors.
 */
package dev.heddle.jvm;
