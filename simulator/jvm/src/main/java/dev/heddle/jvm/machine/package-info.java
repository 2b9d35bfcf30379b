/**
 * The interceptions that give a process its view of its machine and its JVM: clocks, random bits, sockets, settings and
 * class loaders.
 */
package dev.heddle.jvm.machine;
