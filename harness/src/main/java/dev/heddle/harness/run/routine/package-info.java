/**
 * The parts from which planned executions are built: routines that compose like statements, their clock, the startup,
 * and the injection of a fault at a call. Start reading at {@link dev.heddle.harness.run.routine.Routine}.
 */
package dev.heddle.harness.run.routine;
