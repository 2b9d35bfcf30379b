/**
 * Threads and waiting: which simulated thread a real thread runs, how it is suspended and woken, and whether it is
 * deadlocked or in a busy loop.
 */
package dev.heddle.jvm.thread;
