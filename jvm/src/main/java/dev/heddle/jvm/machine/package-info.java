/** A process's view of its machine and its JVM: clocks, random bits, files, sockets, settings and class loaders. */
package dev.heddle.jvm.machine;
