package dev.heddle.runner;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.replay.MinimalRewrite;
import dev.heddle.harness.run.replay.NearbyExecution;
import dev.heddle.harness.run.replay.NearbyExecution.Conclusion;
import dev.heddle.harness.run.replay.NearbySearch;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.run.replay.Retiming;
import dev.heddle.harness.run.replay.Variant;
import dev.heddle.harness.run.trace.ExecutionRecorder;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.search.AcceptedOutcomes;
import dev.heddle.harness.world.error.UnknownCommandException;
import dev.heddle.runner.Replay.Mode;
import dev.heddle.runner.Replay.Nearby;
import dev.heddle.runner.Replay.Result;
import java.util.List;
import java.util.Optional;

/** The part of a {@link Replay} that follows if the schedule as written shows no violation. */
record NearbyReplay(Replay replay, Replayer replayer) {
    /** The number of the run that repeats an execution of the search. */
    private static final int REPETITION = 2;

    /** Returns the result that says the most, given that of the replayer's last execution. */
    Result afterSilentReplay(Result asWritten) {
        boolean isFollowed = asWritten.outcome() instanceof Outcome.Passed && asWritten.skipped() == 0
                && Retiming.missedCalls(replayer.coordinator(), Retiming.namedFaults(schedule())).isEmpty();
        if (isFollowed && !varies() && Retiming.namedFaults(schedule()).isEmpty()) {
            return asWritten;
        }
        boolean hasStarted = replayer.coordinator().world().phases().isReady()
                && Remark.Topic.NOT_UP.textsIn(asWritten.caveats().remarks()).isEmpty();
        NearbySearch.Result search = search();
        // Another execution may make up for a start that was too slow, but not for a check that was left undecided.
        Conclusion bar = hasStarted || !asWritten.questions().isEmpty() ? Conclusion.PASSED : Conclusion.UNDECIDED;
        return better(search, isFollowed ? bar : Conclusion.INCOMPLETE)
                .orElseGet(() -> isFollowed ? described(asWritten, search, false) : lost(asWritten, search));
    }

    /** Returns the result for a schedule with a command that the target cannot read. */
    Result afterUnknownCommand(UnknownCommandException unknown) {
        NearbySearch.Result search = search();
        return better(search, Conclusion.INCOMPLETE)
                .or(() -> firstLost(search).filter(_ -> varies() && replay.mode().guards()).map(Result::diverged))
                .orElseThrow(() -> unknown);
    }

    private Schedule schedule() {
        return replay.schedule();
    }

    /** Only a schedule that records a violation has something to search for. */
    private boolean varies() {
        return (replay.mode() == Mode.REPRODUCING || replay.mode().guards())
                && !schedule().header().violation().isEmpty();
    }

    private NearbySearch.Result search() {
        AcceptedOutcomes accepted = new AcceptedOutcomes(replay.accepted(), replayer.checker(), schedule().header());
        return new NearbySearch(replayer.checker(), schedule(), accepted).run(varies());
    }

    private Optional<Result> better(NearbySearch.Result search, Conclusion than) {
        return search.best().filter(execution -> execution.conclusion().compareTo(than) > 0).filter(this::counts)
                .map(execution -> described(repeated(execution), search, true));
    }

    /** Returns false for an execution that has left the schedule, unless that is what this replay is for. */
    private boolean counts(NearbyExecution execution) {
        boolean isFailure = execution.conclusion().compareTo(Conclusion.VIOLATION) >= 0;
        if (execution.isEventForEvent() || (isFailure && replay.mode() != Mode.FOLLOWING)) {
            return true;
        }
        return varies() && replay.mode().guards();
    }

    private Result repeated(NearbyExecution execution) {
        // The remarks must describe the execution that is judged.
        replayer.coordinator().world().port().takeRemarks();
        Result result =
                replay.execute(replayer, execution.executed().toSchedule(schedule().header()), true,
                        new ExecutionRecorder());
        boolean hasLostQuestion = execution.conclusion() == Conclusion.QUESTION && result.questions().isEmpty();
        boolean isSame = result.outcome().sameAs(execution.outcome()) && !hasLostQuestion;
        return isSame ? result.skipping(List.of()) : result.differing(REPETITION);
    }

    private Result described(Result result, NearbySearch.Result search, boolean isOtherExecution) {
        Optional<Variant> rewritten = replay.mode() == Mode.REWRITING && result.differing() == 0
                ? new MinimalRewrite(replayer, schedule()).after(search)
                : Optional.empty();
        return result.near(new Nearby(search.executions(), isOtherExecution, rewritten));
    }

    /** Returns the result for a schedule that no execution has followed. */
    private Result lost(Result asWritten, NearbySearch.Result search) {
        Optional<Divergence> lost = firstLost(search);
        boolean isCall = lost.flatMap(at -> At.pointOf(schedule().events().get(at.event() - 1))).isPresent();
        if (replay.mode() == Mode.LENIENT) {
            return isCall && asWritten.skipped() == 0 ? asWritten.skipping(List.of(lost.get().event())) : asWritten;
        }
        if (asWritten.outcome() instanceof Outcome.Diverged && !isCall && !(varies() && replay.mode().guards())) {
            // The first event that was not possible, and those that were, say more about a mistake in the file.
            return asWritten;
        }
        return asWritten.divergedAt(lost.or(() -> divergenceOf(asWritten)).orElseGet(this::missedCall));
    }

    private static Optional<Divergence> firstLost(NearbySearch.Result search) {
        return search.best().flatMap(NearbyExecution::lost);
    }

    private static Optional<Divergence> divergenceOf(Result result) {
        return result.outcome() instanceof Outcome.Diverged(Divergence at) ? Optional.of(at) : Optional.empty();
    }

    /** Describes a schedule whose faults hit their calls only in executions that an accepted failure has ended. */
    private Divergence missedCall() {
        At fault = Retiming.namedFaults(schedule()).getFirst();
        return new Divergence(schedule().events().indexOf(fault) + 1, fault.line(), "it misses its call", List.of());
    }
}
