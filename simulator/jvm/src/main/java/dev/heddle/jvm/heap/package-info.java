/** Reads the objects of actors and processes for explanations, without changing an execution. */
package dev.heddle.jvm.heap;
