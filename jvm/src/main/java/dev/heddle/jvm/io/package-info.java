/**
 * The interceptions of the JDK's native methods for files. They stand for the system calls of Linux, so the JDK's own
 * code checks arguments and chooses exceptions, however an application reaches it.
 */
package dev.heddle.jvm.io;
