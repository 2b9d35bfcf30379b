/** The threads of an execution, of which exactly one runs at any time, and the points at which they switch. */
package dev.heddle.harness.world.thread;
