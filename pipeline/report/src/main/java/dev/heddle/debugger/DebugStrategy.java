package dev.heddle.debugger;

import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.trace.StepRecord;
import java.util.List;

/**
 * The debugger's strategy. Replays a prefix strictly, optionally lets the fuzzer choose some steps, and then replays
 * the rest leniently.
 */
interface DebugStrategy extends Strategy {
    /** Returns the index at which the strict prefix diverged, or -1. */
    int divergedAt();

    /** Returns the reason for the divergence, or null. */
    String blockedReason();

    /** Returns the number of steps that the fuzzer chose. */
    int fuzzedSteps();

    /** Returns all events with their step numbers. Executed events appear as recorded, not as requested. */
    List<TimelineEntry> script(List<StepRecord> happened);
}
