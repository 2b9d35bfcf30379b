package dev.heddle.runner;

import dev.heddle.harness.inject.command.SentRequests;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.run.replay.Retiming;
import dev.heddle.harness.run.replay.Variant;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.run.trace.ExecutionRecorder;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.Heartbeat;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.harness.world.error.UnknownCommandException;
import dev.heddle.minimizer.engine.TraceFormatter;
import dev.heddle.report.explanation.Explanation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A replay of one schedule, on a separate thread.
 *
 * @param times the number of runs, which must all agree
 * @param recorded true to record the steps of the first run
 * @param accepted the signatures of the failures and questions that a nearby execution may show
 */
public record Replay(Schedule schedule, Mode mode, int times, boolean recorded, Set<String> accepted) {
    /** The ways to go on if the schedule as it is written shows no violation. */
    public enum Mode {
        /** Does nothing more. */
        EXACT,
        /** Follows the schedule event for event through changes to the code. */
        FOLLOWING,
        /** Like {@link #FOLLOWING}, after a replay that skips the events that are not possible. */
        LENIENT,
        /** Also searches near the schedule for a violation. */
        REPRODUCING,
        /** Like {@link #REPRODUCING}, but passes if any of those executions has had all commands and faults. */
        GUARDING,
        /** Like {@link #GUARDING}, and also computes the schedule for today's code. */
        REWRITING;

        boolean guards() {
            return this == GUARDING || this == REWRITING;
        }
    }

    /**
     * The part of a result that comes from a search near the schedule.
     *
     * @param isOtherExecution true if the rest of the result describes one of those executions
     * @param rewritten the schedule for today's code, if that was asked for and differs
     */
    public record Nearby(int executions, boolean isOtherExecution, Optional<Variant> rewritten) {
        public static final Nearby NONE = new Nearby(0, false, Optional.empty());
    }

    /**
     * The result of a replay.
     *
     * @param skippedEvents the 1-based numbers of the events that were not possible
     * @param deliveries the number of deliveries in the first run
     * @param record the steps of the first run, or null if they were not recorded
     * @param executed the events of the first run, or null if it hung
     * @param differing the number of the earliest run that differs from run 1, or 0
     * @param questions the questions that the first run has gone past
     */
    public record Result(
            Outcome outcome,
            List<Integer> skippedEvents,
            long deliveries,
            @Nullable ExecutionRecord record,
            @Nullable Schedule executed,
            int differing,
            Caveats caveats,
            List<Finding> questions,
            Nearby nearby) {
        /** Returns the result for a target that showed uncontrolled behavior before anything was recorded. */
        public static Result rejected(Outcome.Unsupported outcome, long deliveries) {
            return unrecorded(outcome, deliveries);
        }

        static Result diverged(Divergence divergence) {
            return unrecorded(new Outcome.Diverged(divergence), 0);
        }

        private static Result unrecorded(Outcome outcome, long deliveries) {
            return new Result(
                    outcome, List.of(), deliveries, null, null, 0, new Caveats(Set.of()), List.of(), Nearby.NONE);
        }

        Result differing(int run) {
            return new Result(outcome, skippedEvents, deliveries, record, executed, run, caveats, questions, nearby);
        }

        Result skipping(List<Integer> events) {
            return new Result(outcome, events, deliveries, record, executed, differing, caveats, questions, nearby);
        }

        Result divergedAt(Divergence divergence) {
            return new Result(new Outcome.Diverged(divergence), skippedEvents, deliveries, record, executed, differing,
                    caveats, questions, nearby);
        }

        Result near(Nearby search) {
            return new Result(
                    outcome, skippedEvents, deliveries, record, executed, differing, caveats, questions, search);
        }

        /** Returns a note if the schedule was recorded with different server versions, or an empty list otherwise. */
        public List<String> otherServers() {
            return executed == null ? List.of() : caveats.otherVersions(executed.header().servers());
        }

        /** Explains the violation, if there is one. */
        public Explanation explanation(ResolvedTarget target) {
            return outcome instanceof Outcome.Violated end
                    ? target.explanation(Objects.requireNonNull(executed), end.violation(), Map.of())
                    : Explanation.NONE;
        }

        /** Returns the number of events that were not possible. */
        public int skipped() {
            return skippedEvents.size();
        }
    }

    /** Returns a single replay that follows the schedule, and ends at the first event that is not possible. */
    public static Replay strict(Schedule schedule) {
        return new Replay(schedule, Mode.FOLLOWING, 1, false, Set.of());
    }

    /** Returns a strict replay that records its steps. */
    public static Replay recording(Schedule schedule) {
        return new Replay(schedule, Mode.FOLLOWING, 1, true, Set.of());
    }

    /**
     * Runs the replay. If a handler hangs, the outcome is {@code Unsupported}, and the handler's thread is abandoned.
     *
     * @param invariants ids of the invariants to check
     */
    public Result run(Target target, List<String> invariants) {
        return run(target, invariants, trace -> {});
    }

    /**
     * Replays the schedule, and provides a trace even if the scenario has an error.
     *
     * @param failed receives the text of the trace file before the error is thrown
     */
    public Result run(Target target, List<String> invariants, Consumer<String> failed) {
        ExecutionRecorder recorder = new ExecutionRecorder();
        Heartbeat heartbeat = new Heartbeat();
        try {
            return HangGuard.replaying(schedule, () -> replay(target, invariants, heartbeat, recorder), heartbeat);
        } catch (UncontrolledException hung) {
            return Result.rejected(new Outcome.Unsupported(hung.behavior()), heartbeat.deliveries());
        } catch (HookError error) {
            failed.accept(TraceFormatter.text(schedule.header(),
                    ("The execution ends with an error: " + error.getMessage()).lines().toList(), recorder.record()));
            throw error;
        }
    }

    private Result replay(Target target, List<String> invariants, Heartbeat heartbeat, ExecutionRecorder recorder) {
        try (Replayer replayer = new Replayer(
                target, target.invariants(invariants), RunOptions.of(schedule.header()))) {
            heartbeat.of(replayer.coordinator());
            Result first = once(replayer, recorder);
            for (int i = 2; i <= times; i++) {
                if (!same(first, once(replayer, new ExecutionRecorder()))) {
                    return first.differing(i);
                }
            }
            return first;
        }
    }

    private Result once(Replayer replayer, ExecutionRecorder recorder) {
        Result asWritten;
        try {
            asWritten = execute(replayer, schedule, mode == Mode.LENIENT, recorder);
        } catch (UnknownCommandException unknown) {
            if (mode == Mode.EXACT) {
                throw unknown;
            }
            return new NearbyReplay(this, replayer).afterUnknownCommand(unknown);
        }
        boolean isSilent =
                asWritten.outcome() instanceof Outcome.Passed || asWritten.outcome() instanceof Outcome.Diverged;
        return isSilent && mode != Mode.EXACT ? new NearbyReplay(this, replayer).afterSilentReplay(asWritten)
                : asWritten;
    }

    private static void remarkOnObsoleteCommand(Coordinator coordinator) {
        new SentRequests(coordinator.world(), coordinator.target().workload().catalog()).obsoleteCommand()
                .ifPresent(kind -> coordinator.world().port().remark(new Remark(Remark.Topic.OBSOLETE_COMMAND, kind)));
    }

    /** Runs one execution: that of the schedule, or of a variant. */
    Result execute(Replayer replayer, Schedule played, boolean lenient, ExecutionRecorder recorder) {
        StepListener listener = recorded ? recorder : StepListener.NONE;
        Replayer.Result result = UnknownCommandException
                .alsoFromHooks(() -> lenient ? replayer.lenient(played, listener) : replayer.strict(played, listener));
        remarkOnObsoleteCommand(replayer.coordinator());
        World world = replayer.coordinator().world();
        List<Event> executed = replayer.coordinator().events();
        if (Retiming.namedFaults(schedule).isEmpty()) {
            // A schedule that goes by time alone is reported as it was written.
            executed = executed.stream().map(At::withoutCall).toList();
        }
        return new Result(result.outcome(), result.skippedEvents(), world.deliveries(),
                recorded ? recorder.record() : null, new Schedule(played.header(), executed), 0,
                new Caveats(world.port().takeRemarks()), replayer.checker().questions(), Nearby.NONE);
    }

    private static boolean same(Result a, Result b) {
        return a.outcome().sameAs(b.outcome())
                && a.deliveries() == b.deliveries()
                && a.skippedEvents().equals(b.skippedEvents())
                && (a.record() == null || (b.record() != null && a.record().sameAs(b.record())));
    }
}
