/**
 * The replay of a saved schedule. {@link dev.heddle.harness.run.replay.Replayer} runs it, with
 * {@link dev.heddle.harness.run.replay.ScheduleReplay} as the strategy. If the code has changed,
 * {@link dev.heddle.harness.run.replay.NearbySearch} follows the schedule and searches near it.
 */
package dev.heddle.harness.run.replay;
