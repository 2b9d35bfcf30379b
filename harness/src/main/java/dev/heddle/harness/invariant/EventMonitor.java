package dev.heddle.harness.invariant;

/**
 * A monitor whose {@link #afterStep} reads only client events, failures, and lost or changed messages. The coordinator
 * may skip it after a step that had none of these.
 */
@FunctionalInterface
public interface EventMonitor extends Monitor {}
