/**
 * The interceptions of the JDK's native file methods. They take the place of Linux system calls, so the JDK's own
 * code checks arguments and chooses exceptions, no matter how an application reaches it.
 */
package dev.heddle.jvm.io;
