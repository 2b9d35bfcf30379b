/** Memory accesses, at which threads are preempted and data races are found. */
package dev.heddle.jvm.memory;
