/**
 * The debugger: a {@link dev.heddle.debugger.DebugSession} moves along the {@link dev.heddle.debugger.Timeline} of one
 * execution, and reruns the execution whenever an event is added or removed.
 */
package dev.heddle.debugger;
