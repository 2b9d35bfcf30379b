/**
 * The parts from which planned executions are built: routines that compose like statements, their clock, and the
 * startup. Start reading at {@link dev.heddle.harness.run.routine.Routine}.
 */
package dev.heddle.harness.run.routine;
