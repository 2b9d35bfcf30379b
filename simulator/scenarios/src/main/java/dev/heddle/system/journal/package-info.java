/** The simulated database for persistent actors. It holds bytes, so that processes with any classpath can read it. */
package dev.heddle.system.journal;
