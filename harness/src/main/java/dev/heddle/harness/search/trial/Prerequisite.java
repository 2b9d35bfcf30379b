package dev.heddle.harness.search.trial;

/** The batches that must have ended before another one is planned. */
public sealed interface Prerequisite {
    /** The batch 0 of another planner. If it belongs to another process, this one repeats it. */
    record FirstBatchOf(Planner planner) implements Prerequisite {}

    /** An earlier batch of the same planner. If it belongs to another process, this one repeats it. */
    record OwnBatch(long number) implements Prerequisite {}

    /** The batches of the same planner below a number, as far as they belong to this process. */
    record OwnBatchesBelow(long number) implements Prerequisite {}

    /** The earlier batches of all planners, as far as they belong to this process. */
    record AllEarlierBatches() implements Prerequisite {}
}
