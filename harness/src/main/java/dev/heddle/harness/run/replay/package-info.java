/**
 * The replay of a saved schedule. {@link dev.heddle.harness.run.replay.Replayer} runs it, with
 * {@link dev.heddle.harness.run.replay.ScheduleReplay} as the strategy.
 */
package dev.heddle.harness.run.replay;
