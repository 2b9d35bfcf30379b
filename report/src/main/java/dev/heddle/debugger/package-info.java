/**
 * The debugger: a {@link dev.heddle.debugger.DebugSession} moves over the {@link dev.heddle.debugger.Timeline} of one
 * execution, and runs the execution again whenever an event is added or removed.
 */
package dev.heddle.debugger;
