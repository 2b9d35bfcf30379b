package dev.heddle.harness.search;

import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyTarget;
import java.util.List;
import java.util.stream.Collectors;

/** A builder for searches on the toy target. */
record SearchSetup(
        ToyTarget target, long seed, long executions, long timeNanos, int jobs, boolean keepGoing) {
    static final long FOREVER = Long.MAX_VALUE;
    static final Runnable NO_TICK = () -> {};

    static SearchSetup of(Bug bug, long executions) {
        return new SearchSetup(ToyTarget.of(3, bug), 1, executions, FOREVER, 1, false);
    }

    SearchSetup with(ToyTarget other) {
        return new SearchSetup(other, seed, executions, timeNanos, jobs, keepGoing);
    }

    SearchSetup jobs(int number) {
        return new SearchSetup(target, seed, executions, timeNanos, number, keepGoing);
    }

    SearchSetup seed(long number) {
        return new SearchSetup(target, number, executions, timeNanos, jobs, keepGoing);
    }

    SearchSetup nanos(long limit) {
        return new SearchSetup(target, seed, executions, limit, jobs, keepGoing);
    }

    SearchSetup goingOn() {
        return new SearchSetup(target, seed, executions, timeNanos, jobs, true);
    }

    SearchOptions options() {
        return new SearchOptions(
                Header.of("toy", 3, seed),
                target.invariants().stream().map(Invariant::id).collect(Collectors.toSet()),
                RunOptions.on(NetworkKind.FIFO).withMaxDeliveries(80),
                target.settings(NetworkKind.FIFO),
                executions,
                TimeBudget.of(timeNanos),
                jobs,
                keepGoing);
    }

    Search search() {
        return new Search(() -> target, options());
    }

    SearchResult run() {
        return search().run(NO_TICK);
    }

    /** Returns the failures in serialized form, for comparison. */
    static List<String> bytes(SearchResult result) {
        return result.failures().stream()
                .map(f -> f.execution() + " " + f.signature() + "\n" + ScheduleFormat.write(f.schedule()))
                .toList();
    }
}
