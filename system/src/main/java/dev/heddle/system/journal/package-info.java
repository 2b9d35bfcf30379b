/** The simulated database of persistent actors. It holds bytes, so that processes of any classpath can read it. */
package dev.heddle.system.journal;
