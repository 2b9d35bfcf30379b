/** The interceptions of the JDK's threads, waiting, pools and futures. */
package dev.heddle.jvm.concurrent;
