package dev.heddle.runner.suite;

import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.replay.MinimalRewrite;
import dev.heddle.harness.run.replay.NearbyExecution;
import dev.heddle.harness.run.replay.NearbyExecution.Conclusion;
import dev.heddle.harness.run.replay.NearbySearch;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.run.replay.Variant;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.system.suite.TestCheck;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The result of a {@link NearbySearch} for a test whose saved schedule shows no failure as it is written.
 *
 * @param suspect an execution that has failed, or at which the search had to end. It is yet to be judged
 * @param lost the event that cannot happen in today's code
 * @param rewritten the schedule for today's code, if that was asked for and differs
 */
record NearbyOutcome(Optional<Interleaving> suspect, Optional<Divergence> lost, Optional<Variant> rewritten) {
    static final NearbyOutcome NONE = new NearbyOutcome(Optional.empty(), Optional.empty(), Optional.empty());

    /** The judge of the executions near a schedule. */
    interface Judge {
        /**
         * Returns true if an execution has a failure or a question that the user has not accepted.
         *
         * @param resemblesRecord true if it has violated the schedule's own invariant
         */
        boolean hasOpenProblem(SuiteExecution execution, boolean resemblesRecord);
    }

    /** Searches near a schedule. One that records no violation is only followed. */
    static NearbyOutcome search(TestExecutor executor, Schedule saved, TestCheck check, Judge judge, boolean rewrites) {
        AtomicReference<NearbySearch> started = new AtomicReference<>();
        Optional<NearbyOutcome> finished = executor.withReplayer(saved, check.name(), (replayer, last) -> {
            NearbySearch search = new NearbySearch(replayer.checker(), saved,
                    outcome -> !judge.hasOpenProblem(last.get(), outcome instanceof Outcome.Violated));
            started.set(search);
            return run(replayer, search, saved, rewrites);
        });
        if (finished.isPresent() || executor.isStopped()) {
            return finished.orElse(NONE);
        }
        Variant last = Optional.ofNullable(started.get()).map(NearbySearch::latest).orElse(Variant.of(saved));
        return new NearbyOutcome(Optional.of(interleaving(last, saved)), Optional.empty(), Optional.empty());
    }

    /** Returns empty if an execution has done something that Heddle cannot control. */
    private static Optional<NearbyOutcome> run(
            Replayer replayer, NearbySearch search, Schedule saved, boolean rewrites) {
        Outcome asWritten;
        try {
            asWritten = replayer.strict(saved, StepListener.NONE).outcome();
        } catch (Replayer.UnknownNodeException unknown) {
            String line = saved.events().get(unknown.event() - 1).line();
            Divergence lost = new Divergence(unknown.event(), line, "the test has no such JVM", List.of());
            return Optional.of(new NearbyOutcome(Optional.empty(), Optional.of(lost), Optional.empty()));
        }
        if (asWritten instanceof Outcome.Unsupported || asWritten instanceof Outcome.Faulty) {
            return Optional.empty();
        }
        boolean varies = !saved.header().violation().isEmpty();
        NearbySearch.Result result = search.run(varies);
        NearbyExecution best = result.best().orElseThrow();
        if (best.conclusion() == Conclusion.UNSUPPORTED) {
            return Optional.empty();
        }
        boolean hasFailed = best.conclusion().compareTo(Conclusion.QUESTION) >= 0;
        Optional<Divergence> lost = best.lost();
        boolean isFollowed = varies || result.followed().filter(NearbyExecution::isEventForEvent).isPresent();
        if (!isFollowed && asWritten instanceof Outcome.Diverged(Divergence first)) {
            lost = Optional.of(first);
        }
        return Optional.of(new NearbyOutcome(
                hasFailed ? Optional.of(interleaving(best.executed(), saved)) : Optional.empty(),
                hasFailed ? Optional.empty() : lost,
                rewrites ? rewrite(replayer, saved, result) : Optional.empty()));
    }

    /** Returns empty in place of a variant without deviations, which shows only that the test always fails now. */
    private static Optional<Variant> rewrite(Replayer replayer, Schedule saved, NearbySearch.Result result) {
        return new MinimalRewrite(replayer, saved).after(result)
                .filter(variant -> variant.events().size() >= saved.events().size());
    }

    private static Interleaving interleaving(Variant variant, Schedule saved) {
        return Interleaving.of(variant.toSchedule(saved.header()));
    }
}
