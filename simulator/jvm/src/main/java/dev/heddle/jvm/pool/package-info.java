/** The thread pools that run on the engine's own thread, and the reports about queues that grow. */
package dev.heddle.jvm.pool;
