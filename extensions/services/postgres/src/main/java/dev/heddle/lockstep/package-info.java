/**
 * A server outside the JVM that runs in lockstep with a simulation: one of its processes at a time, in simulated time.
 * This package is not specific to any server.
 */
package dev.heddle.lockstep;
