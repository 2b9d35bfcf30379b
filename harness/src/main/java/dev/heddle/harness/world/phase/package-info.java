/** The phases of an execution, as one state machine: startup, faults, recovery, and the wait for the next round. */
package dev.heddle.harness.world.phase;
