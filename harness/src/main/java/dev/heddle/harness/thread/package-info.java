/** The real threads of an execution, of which exactly one runs at any time. */
package dev.heddle.harness.thread;
